package io.clusterboot.benchmarks.entities;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.clusterboot.Cluster;
import io.clusterboot.benchmarks.local.Members;

/**
 * Two members of a system in this JVM. One only calls and the other only answers, so each
 * call crosses the network.
 */
interface Pair extends AutoCloseable {

	/** How long a call or the formation of a cluster may take. */
	Duration TIMEOUT = Duration.ofSeconds(60);

	/**
	 * Sends a {@link Payload}. An entity answers as {@link Counter} does, and a system
	 * without entities returns the payload unchanged.
	 */
	CompletionStage<byte[]> call(String id, byte[] payload);

	@Override
	void close();

	/** Waits until two members are UP and agree on a leader. */
	static void awaitFormation(Cluster one, Cluster other) throws InterruptedException {
		Members.awaitFormation(one, 2);
		Members.awaitFormation(other, 2);
	}

}
