package io.clusterboot.internal.spring.entities;

import java.util.List;
import java.util.Set;

import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntitySettings;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.micrometer.context.ContextRegistry;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.reactor.MonoKt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@code suspend} functions of entities, written as the Kotlin compiler emits
 * them.
 */
class SuspendingEntityTests {

	private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

	@AfterEach
	void removeAccessor() {
		ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
	}

	@Test
	void returnsValuesAndCarriesTheChainAndTheContextToOtherThreads() {
		ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
		try (MessageThreads threads = MessageThreads.create(false);
				AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			EntityNode node = new EntityNode((role) -> true, Set.of("tenant"), (started) -> EntityRuntime
				.local(EntitySettings.DEFAULT, threads.executor(), null, new NodeServices(new Watchdog()), started));
			context.registerBean(EntityNode.class, () -> node);
			context.registerBean(Codecs.class, () -> new Codecs(List.of()));
			context.register(EntityGuard.class, HostedEntities.class, DefaultClusterEntities.class, Relaying.class);
			context.refresh();
			node.start();
			Relay relay = context.getBean(ClusterEntities.class).get(Relay.class, "a");
			assertThat(pass(relay, "bc").contextWrite(Context.of("tenant", "acme")).block()).isEqualTo("end of acme");
			assertThatExceptionOfType(EntityCycleException.class).isThrownBy(pass(relay, "ba")::block)
				.withMessageContaining("Relay 'a' -> Relay 'b' -> Relay 'a'");
		}
	}

	private static Mono<String> pass(Relay relay, String path) {
		return MonoKt.mono(EmptyCoroutineContext.INSTANCE, (scope, continuation) -> relay.pass(path, continuation));
	}

	interface Relay {

		Object pass(String path, Continuation<? super String> continuation);

	}

	@ClusterEntity(Relay.class)
	record Relaying(ClusterEntities entities) implements Relay {

		@Override
		public Object pass(String path, Continuation<? super String> continuation) {
			return path.isEmpty() ? "end of " + TENANT.get()
					: BuildersKt.<String>withContext(Dispatchers.getDefault(),
							(scope, inner) -> this.entities.get(Relay.class, path.substring(0, 1))
								.pass(path.substring(1), inner),
							continuation);
		}

	}

}
