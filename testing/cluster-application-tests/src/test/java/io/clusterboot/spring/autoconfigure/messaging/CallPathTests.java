package io.clusterboot.spring.autoconfigure.messaging;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageHandler;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.autoconfigure.ClusterChannelCustomizer;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which threads and which layers a call passes. */
@Tag("slow")
@Tag("patient")
class CallPathTests {

	private final List<Thread> endedOn = new CopyOnWriteArrayList<>();

	private final ApplicationContextRunner host = node().withPropertyValues("clusterboot.roles=host")
		.withUserConfiguration(Echoing.class, Parrot.class);

	private final ApplicationContextRunner caller = node().withUserConfiguration(Client.class);

	@Test
	void blockedCallerEndsItsOwnCall() {
		TwoNodes.run(this.host, this.caller.withBean(MessageObserver.class, Ends::new), (first, second) -> {
			Echo service = second.getBean(Echo.class);
			Bird entity = second.getBean(ClusterEntities.class).get(Bird.class, "a");
			// the first call may wait for its host
			assertThat(entity.say("first")).isEqualTo("first");
			this.endedOn.clear();

			assertThat(entity.say("a")).isEqualTo("a");
			assertThat(service.echo("b")).isEqualTo("b");
			assertThat(second.getBean(ClusterTemplate.class).anyMember("host").askAndWait("echo", "c", String.class))
				.isEqualTo("c");
			assertThat(this.endedOn).hasSize(3).containsOnly(Thread.currentThread());

			assertThat(service.later("d").join()).isEqualTo("d");
			assertThat(this.endedOn.get(3).getName()).startsWith("cluster-message");
		});
	}

	@Test
	void interceptorOfACustomizerSeesEachMessage() {
		Counting interceptor = new Counting();
		TwoNodes.run(this.host,
				this.caller.withBean(ClusterChannelCustomizer.class, () -> (channel) -> channel.intercept(interceptor)),
				(first, second) -> {
					for (int i = 0; i < 100; i++) {
						assertThat(second.getBean(Echo.class).echo("a")).isEqualTo("a");
					}
					assertThat(interceptor.frames).hasValueGreaterThan(100);
				});
	}

	@Test
	void propertySwitchesDirectWritesOff() {
		TwoNodes.run(this.host, this.caller.withPropertyValues("clusterboot.direct-writes=false"), (first, second) -> {
			assertThat(second.getBean(Echo.class).echo("a")).isEqualTo("a");
			assertThat(List.of(first.getBean(GrpcTransport.class), second.getBean(GrpcTransport.class)))
				.extracting("sockets.hidden")
				.containsExactly(false, true);
		});
	}

	private static ApplicationContextRunner node() {
		return TwoNodes.runner()
			.withConfiguration(AutoConfigurations.of(ClusterOwnershipAutoConfiguration.class,
					ClusterEntitiesAutoConfiguration.class));
	}

	@ClusterExchange(role = "host")
	interface Echo {

		String echo(String text);

		CompletableFuture<String> later(String text);

	}

	interface Bird {

		String say(String text);

	}

	@ClusterEntity(Bird.class)
	static class Parrot implements Bird {

		@Override
		public String say(String text) {
			return text;
		}

	}

	static class Echoing implements Echo {

		@Override
		public String echo(String text) {
			return text;
		}

		@Override
		public CompletableFuture<String> later(String text) {
			return CompletableFuture.completedFuture(text);
		}

		@ClusterListener("echo")
		String onMessage(String text) {
			return text;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(Echo.class)
	static class Client {

	}

	private final class Ends implements MessageObserver, MessageObserver.Sending {

		@Override
		public Sending sending(OutgoingMessage message) {
			return this;
		}

		@Override
		public Object handling(IncomingMessage message, MessageHandler handler) throws Exception {
			return handler.handle(message);
		}

		@Override
		public Map<String, String> headers() {
			return Map.of();
		}

		@Override
		public void ended(RuntimeException failure) {
			CallPathTests.this.endedOn.add(Thread.currentThread());
		}

	}

	private static final class Counting implements ClientInterceptor {

		private final AtomicInteger frames = new AtomicInteger();

		@Override
		public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
			return new SimpleForwardingClientCall<>(next.newCall(method, options)) {

				@Override
				public void sendMessage(Q message) {
					if ("Converse".equals(method.getBareMethodName())) {
						Counting.this.frames.incrementAndGet();
					}
					super.sendMessage(message);
				}

			};
		}

	}

}
