package io.clusterboot.internal.topics;

import java.util.Map;

import io.clusterboot.NodeId;

/**
 * Observes the messages of topics, for traces and timings. Safe for use by many threads.
 */
public interface TopicObserver {

	/** Called by the thread that publishes; returns the headers of the message. */
	Map<String, String> publishing(String topic, String type);

	/**
	 * Passes a message to the listeners.
	 * @param delivery calls all listeners, and then throws what the first one threw. Must
	 * be run once, by the current thread
	 */
	void receiving(String topic, String type, NodeId publisher, Map<String, String> headers, Runnable delivery);

}
