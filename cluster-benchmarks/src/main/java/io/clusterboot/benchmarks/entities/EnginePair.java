package io.clusterboot.benchmarks.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.CallChain;
import io.clusterboot.internal.entities.EntityCall;
import io.clusterboot.internal.entities.EntityKey;
import io.clusterboot.internal.entities.EntityMethod;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import org.jspecify.annotations.Nullable;

/** Two members of Cluster Boot without Spring. The caller is the leader. */
abstract class EnginePair implements Pair {

	final EngineMember caller;

	final EngineMember host;

	private EnginePair() throws InterruptedException {
		EngineMember first = new EngineMember(List.of());
		EngineMember second = new EngineMember(List.of(first.cluster.self().address()));
		Pair.awaitFormation(first.cluster, second.cluster);
		boolean firstLeads = first.cluster.self().equals(first.cluster.state().leader());
		this.caller = firstLeads ? first : second;
		this.host = firstLeads ? second : first;
	}

	@Override
	public void close() {
		this.host.close();
		this.caller.close();
	}

	/** The ask of the messaging benchmark: the handler runs in the thread pool. */
	static final class Ask extends EnginePair {

		private final NodeId to = this.host.cluster.self();

		Ask() throws InterruptedException {
			this.host.messenger.handle(HandlerRegistration.of("echo", IncomingMessage::payload, byte[].class));
		}

		@Override
		public CompletionStage<byte[]> call(String id, byte[] payload) {
			return this.caller.messenger.ask(this.to, "echo", payload, Map.of(), byte[].class, TIMEOUT);
		}

	}

	/** Calls of entities through {@link EntityRuntime}. */
	static final class Entities extends EnginePair {

		static final String TYPE = "Counter";

		static final String COUNT = "count";

		/** A method that takes at least 1 ms. */
		static final String COUNT_SLOWLY = "countSlowly";

		private final EntityRuntime calling = this.caller.createEntities();

		private EntityRuntime hosting;

		Entities() throws InterruptedException {
			this.hosting = startHosting(List.of(TYPE));
		}

		private EntityRuntime startHosting(List<String> types) {
			Map<String, EntityMethod> methods = Map.of(COUNT, new Count(0), COUNT_SLOWLY, new Count(1));
			EntityRuntime runtime = this.host.createEntities();
			runtime.host(types.stream()
				.map((type) -> new EntityType(type, Duration.ofMinutes(2), null, Counter::new, (counter) -> {
				}, methods, null))
				.toList());
			return runtime;
		}

		/** Releases all shards, and hosts other types. */
		void replaceTypes(List<String> types) {
			this.hosting.drain(Duration.ZERO).orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
			this.hosting.close();
			this.hosting = startHosting(types);
		}

		int shards() {
			return this.hosting.statistics().stream().mapToInt(EntityStatistics::shards).sum();
		}

		@Override
		public CompletionStage<byte[]> call(String id, byte[] payload) {
			return call(new EntityKey(TYPE, id), COUNT, payload);
		}

		CompletionStage<byte[]> call(EntityKey entity, String method, byte[] payload) {
			return this.calling.call(new EntityCall(entity, method, new Arguments(List.of(payload)), CallChain.NONE));
		}

		@Override
		public void close() {
			this.calling.close();
			this.hosting.close();
			super.close();
		}

	}

	private record Count(int sleepMs) implements EntityMethod {

		@Override
		public @Nullable Object[] decode(Arguments arguments) {
			return arguments.values().toArray();
		}

		@Override
		public Object invoke(Object entity, @Nullable Object[] arguments) throws InterruptedException {
			if (this.sleepMs > 0) {
				Thread.sleep(this.sleepMs);
			}
			return ((Counter) entity).count((byte[]) Objects.requireNonNull(arguments[0]));
		}

		@Override
		public byte[] encode(Object result) {
			return (byte[]) result;
		}

		@Override
		public boolean declares(Throwable failure) {
			return false;
		}

		@Override
		public boolean isAsynchronous() {
			return false;
		}

	}

}
