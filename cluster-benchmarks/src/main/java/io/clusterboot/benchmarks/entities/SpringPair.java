package io.clusterboot.benchmarks.entities;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.Cluster;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Two Spring Boot applications, which use only the public API. */
abstract class SpringPair implements Pair {

	final ConfigurableApplicationContext caller;

	private final ConfigurableApplicationContext host;

	private SpringPair(Class<?> hostedBean) throws InterruptedException {
		// on a slow machine, a call in a full mailbox outlasts the default
		this.caller = Members.application(Client.class).run("--clusterboot.entities.timeout=" + Members.TIMEOUT);
		Cluster first = this.caller.getBean(Cluster.class);
		this.host = Members.application(hostedBean)
			.run("--clusterboot.roles=host", "--clusterboot.seed-nodes=" + first.self().address());
		Members.awaitFormation(first, 2);
		Members.awaitFormation(this.host.getBean(Cluster.class), 2);
	}

	@Override
	public void close() {
		this.host.close();
		this.caller.close();
	}

	/** Calls of a service. */
	static final class Exchange extends SpringPair {

		private final Echo echo = this.caller.getBean(Echo.class);

		Exchange() throws InterruptedException {
			super(EchoService.class);
		}

		@Override
		public CompletionStage<byte[]> call(String id, byte[] payload) {
			return this.echo.call(payload);
		}

	}

	/** Calls of entities, each with a new reference. */
	static final class Entities extends SpringPair {

		private final ClusterEntities entities = this.caller.getBean(ClusterEntities.class);

		Entities() throws InterruptedException {
			super(CountingEntity.class);
		}

		@Override
		public CompletionStage<byte[]> call(String id, byte[] payload) {
			return this.entities.get(Counting.class, id).call(payload);
		}

		/** Like {@link #call}, but the entity needs at least 1 ms. */
		CompletionStage<byte[]> callSlowly(String id, byte[] payload) {
			return this.entities.get(Counting.class, id).callSlowly(payload);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(Echo.class)
	static class Client {

	}

	@ClusterExchange(role = "host")
	interface Echo {

		CompletableFuture<byte[]> call(byte[] payload);

	}

	static class EchoService implements Echo {

		@Override
		public CompletableFuture<byte[]> call(byte[] payload) {
			return CompletableFuture.completedFuture(payload);
		}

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
