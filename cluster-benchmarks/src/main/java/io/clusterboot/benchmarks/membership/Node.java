package io.clusterboot.benchmarks.membership;

/**
 * A running node of a measured system on loopback. Members are identified by their port.
 * All methods are thread-safe, and all except {@link #leave} and {@link #close} return
 * the present view of the node without blocking.
 */
interface Node extends AutoCloseable {

	/**
	 * Returns the number of full members that this node does not suspect, including
	 * itself.
	 * @return the number
	 */
	int reachable();

	/**
	 * Returns whether this node lists a member, suspected or not.
	 * @param port the port of the member
	 * @return true if it is listed
	 */
	boolean lists(int port);

	/**
	 * Returns whether this node lists a member and has not reported it with
	 * {@link MeasuredSystem#lossEvent}. By default, that event is the removal.
	 * @param port the port of the member
	 * @return true if it is listed and not suspected
	 */
	default boolean reaches(int port) {
		return lists(port);
	}

	/**
	 * Returns how often this node has reported an unreachable member, or a member that
	 * was removed without leaving.
	 * @return the number
	 */
	long suspicions();

	/**
	 * Leaves the cluster gracefully and returns when the API of the system does.
	 */
	void leave();

	/**
	 * Removes a lost member, as an operator does, if the system does not do so
	 * automatically.
	 * @param port the port of the member
	 */
	default void downMember(int port) {
	}

	@Override
	void close();

}
