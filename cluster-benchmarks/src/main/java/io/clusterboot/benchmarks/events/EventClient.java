package io.clusterboot.benchmarks.events;

import java.util.function.Consumer;

/**
 * The access of a process to the topic of a system. A process either publishes or
 * subscribes, and keeps its client until it ends.
 */
interface EventClient {

	String TOPIC = "events";

	/** Publishes a message without waiting for the subscribers. */
	void publish(byte[] message);

	/** Sends the messages that the client would otherwise hold back. */
	default void flush() {
	}

	/** Adds a listener, which receives one message at a time. */
	void subscribe(Consumer<byte[]> listener);

}
