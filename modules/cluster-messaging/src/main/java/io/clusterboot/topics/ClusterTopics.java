package io.clusterboot.topics;

/**
 * Provides the topics of the cluster. Safe for use by many threads.
 */
public interface ClusterTopics {

	/**
	 * Returns a topic, which exists until this node stops. A node has up to 256 topics.
	 * @param name the name, the same on all members: 1 to 200 characters, without control
	 * characters. Names that begin with {@code clusterboot.} are reserved
	 * @param type the type of its messages, which may be a sealed type
	 * @param <T> the same type
	 * @return the topic, the same for each call with this name
	 * @throws IllegalArgumentException if the name is invalid, there is no codec for the
	 * type, or this node has the topic with another type
	 * @throws IllegalStateException if this node has too many topics
	 */
	<T> Topic<T> topic(String name, Class<T> type);

}
