package io.clusterboot.benchmarks.replicas;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.github.bucket4j.distributed.proxy.ProxyManager;

/**
 * The operations of a system, as an application would write them. A system implements
 * those of the measures that it {@link Contender#takes takes}.
 */
interface Client {

	/** Returns when this replica sees all others. */
	default void awaitReplicas() throws InterruptedException {
	}

	/** Acquires a free lock and releases it. */
	default void lock(String name) throws InterruptedException {
		throw new UnsupportedOperationException();
	}

	/** Reads the item of a key from another process. Its count is 0. */
	default Item find(int key) {
		throw new UnsupportedOperationException();
	}

	/** Whether {@link #count} counts. Otherwise it reads as {@link #find} does. */
	default boolean hasEntities() {
		return true;
	}

	/** Calls an entity in another process, which answers with the count of its calls. */
	Item count(int id);

	/** Does what {@link #count} does, but does not block. */
	default CompletionStage<Item> countAsync(int id) {
		throw new UnsupportedOperationException();
	}

	/** Publishes an event to the two other replicas. */
	default void publish(Item event) {
		throw new UnsupportedOperationException();
	}

	/** Publishes events in the fastest way that keeps their order. */
	default void publishAll(List<Item> events) {
		events.forEach(this::publish);
	}

	/** Sends a one-way message to the host. */
	default void send(Item message) {
		throw new UnsupportedOperationException();
	}

	/** Returns the store of the rate limits. */
	default ProxyManager<String> buckets() {
		throw new UnsupportedOperationException();
	}

	/** Returns the key of a bucket that another process keeps. */
	default String remoteBucket() {
		return "busy";
	}

}
