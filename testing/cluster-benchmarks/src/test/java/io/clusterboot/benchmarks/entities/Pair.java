package io.clusterboot.benchmarks.entities;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.Cluster;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Two Spring Boot applications in this JVM. One only calls and the other hosts all
 * entities, so each call crosses the network.
 */
final class Pair implements AutoCloseable {

	private static final String NO_OBSERVATIONS = "--management.observations.enable.all=false";

	private final ConfigurableApplicationContext caller = Members.application().run(NO_OBSERVATIONS);

	private final ClusterEntities entities = this.caller.getBean(ClusterEntities.class);

	private final ConfigurableApplicationContext host;

	Pair() throws InterruptedException {
		Cluster first = this.caller.getBean(Cluster.class);
		this.host = Members.application(CountingEntity.class)
			.run(NO_OBSERVATIONS, "--clusterboot.seed-nodes=" + first.self().address());
		Members.awaitFormation(first, 2);
		Members.awaitFormation(this.host.getBean(Cluster.class), 2);
	}

	/** Sends a {@link Payload}. The entity answers as {@link Counter} does. */
	CompletionStage<byte[]> call(String id, byte[] payload) {
		return this.entities.get(Counting.class, id).call(payload);
	}

	/** Like {@link #call}, but the entity needs at least 1 ms. */
	CompletionStage<byte[]> callSlowly(String id, byte[] payload) {
		return this.entities.get(Counting.class, id).callSlowly(payload);
	}

	@Override
	public void close() {
		this.host.close();
		this.caller.close();
	}

	interface Counting {

		CompletableFuture<byte[]> call(byte[] payload);

		CompletableFuture<byte[]> callSlowly(byte[] payload);

	}

	@ClusterEntity(Counting.class)
	static class CountingEntity extends Counter implements Counting {

		@Override
		public CompletableFuture<byte[]> call(byte[] payload) {
			return CompletableFuture.completedFuture(count(payload));
		}

		@Override
		public CompletableFuture<byte[]> callSlowly(byte[] payload) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
			return call(payload);
		}

	}

}
