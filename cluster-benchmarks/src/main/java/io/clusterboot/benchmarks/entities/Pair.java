package io.clusterboot.benchmarks.entities;

import java.util.concurrent.CompletionStage;

/**
 * Two members of a system in this JVM. One only calls and the other only answers, so each
 * call crosses the network.
 */
interface Pair extends AutoCloseable {

	/**
	 * Sends a {@link Payload}. An entity answers as {@link Counter} does, and a system
	 * without entities returns the payload unchanged.
	 */
	CompletionStage<byte[]> call(String id, byte[] payload);

	@Override
	void close();

}
