package io.clusterboot.topics;

/**
 * Provides the topics of the cluster. Inject this interface as a bean, or call
 * {@code ClusterNode.topics()} without Spring. All methods are thread-safe.
 * <p>
 * In a Spring application, the usual way to reach all members is an event with
 * {@code @ClusterWide}. Use a topic if subscribers come and go while the application
 * runs, or if a slow listener must not delay your other events.
 */
public interface ClusterTopics {

	/**
	 * Returns a topic, which exists until this member stops. A member can have up to 256
	 * topics.
	 * @param name the name, the same on all members: 1 to 200 characters, without control
	 * characters. Names that begin with {@code clusterboot.} are reserved
	 * @param type the type of the topic's messages, which may be a sealed type
	 * @param <T> the type of the messages
	 * @return the topic, the same for each call with this name
	 * @throws IllegalArgumentException if the name is invalid, there is no codec for the
	 * type, or this member already has the topic with another type
	 * @throws IllegalStateException if this member has too many topics
	 */
	<T> Topic<T> topic(String name, Class<T> type);

}
