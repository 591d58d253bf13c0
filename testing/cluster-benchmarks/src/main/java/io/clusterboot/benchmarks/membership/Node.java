package io.clusterboot.benchmarks.membership;

/**
 * What an application sees of the membership of one system. Members are named by port.
 */
interface Node extends AutoCloseable {

	/** The address of all nodes. */
	String HOST = "127.0.0.1";

	/** Returns the number of full members that are reachable, with this one. */
	int available();

	/** Whether a member is a full member, and neither leaving nor unreachable. */
	boolean isAvailable(int port);

	/** Whether a member is listed, with any status. */
	boolean lists(int port);

	/** Returns how often this node has reported a member that failed to answer. */
	long alarms();

	/** Leaves the cluster in good order, and waits for that. */
	void leave();

	@Override
	void close();

}
