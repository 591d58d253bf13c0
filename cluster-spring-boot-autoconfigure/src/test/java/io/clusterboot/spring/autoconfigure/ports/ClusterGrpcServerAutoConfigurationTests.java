package io.clusterboot.spring.autoconfigure.ports;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.spring.ports.GrpcServerPortPublisher;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.grpc.WhoService;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterGrpcServerAutoConfiguration}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClusterGrpcServerAutoConfigurationTests {

	private static final AutoConfigurations CONFIGURATIONS = AutoConfigurations.of(SslAutoConfiguration.class,
			ClusterAutoConfiguration.class, GrpcServerAutoConfiguration.class,
			ClusterGrpcServerAutoConfiguration.class);

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(CONFIGURATIONS)
		.withBean(WhoService.class, () -> new WhoService("me"))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("spring.grpc.server.port=0", "clusterboot.port=0");

	@Test
	void publishesTheActualPort() {
		this.contextRunner.run((context) -> {
			int port = context.getBean(GrpcServerLifecycle.class).getPort();
			assertThat(port).isPositive();
			awaitMetadata(context, Map.of("grpc-port", String.valueOf(port)));
		});
	}

	@Test
	void publishesTheAddressOfAServerThatDoesNotListenOnTheHostOfTheNode() {
		this.contextRunner.withPropertyValues("spring.grpc.server.address=127.0.0.2", "clusterboot.host=127.0.0.1")
			.run((context) -> awaitMetadata(context, Map.of("clusterboot.grpc-host", "127.0.0.2", "grpc-port",
					String.valueOf(context.getBean(GrpcServerLifecycle.class).getPort()))));
	}

	@Test
	void publishesThePortOfTheWebServerIfTheGrpcServerIsPartOfIt() {
		new WebApplicationContextRunner(AnnotationConfigServletWebServerApplicationContext::new)
			.withConfiguration(CONFIGURATIONS)
			.withConfiguration(AutoConfigurations.of(TomcatServletWebServerAutoConfiguration.class))
			.withBean(WhoService.class, () -> new WhoService("me"))
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("server.port=0", "clusterboot.port=0", "spring.grpc.server.servlet.enabled=true",
					"spring.grpc.server.servlet.validate-http2=false")
			.run((context) -> {
				AnnotationConfigServletWebServerApplicationContext server = context
					.getSourceApplicationContext(AnnotationConfigServletWebServerApplicationContext.class);
				awaitMetadata(context,
						Map.of("grpc-port", String.valueOf(Objects.requireNonNull(server.getWebServer()).getPort())));
			});
	}

	@Test
	void grpcServerStopsBeforeTheNodeLeaves() {
		AtomicReference<ClusterState> state = new AtomicReference<>();
		this.contextRunner.withBean("state", AtomicReference.class, () -> state)
			.withBean(StateRecorder.class)
			.run((context) -> {
				awaitMetadata(context,
						Map.of("grpc-port", String.valueOf(context.getBean(GrpcServerLifecycle.class).getPort())));
				context.close();
				assertThat(state.get().selfMember().map(Member::status)).contains(MemberStatus.UP);
			});
	}

	@Test
	void withdrawsThePortIfOnlyTheServerStops() {
		FakeCluster cluster = new FakeCluster();
		cluster.show(FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP)));
		this.contextRunner.withBean(FakeCluster.class, () -> cluster).run((context) -> {
			GrpcServerLifecycle server = context.getBean(GrpcServerLifecycle.class);
			cluster.show(FakeCluster.state(2,
					FakeCluster.member(7946, MemberStatus.UP, Map.of("grpc-port", String.valueOf(server.getPort())))));
			server.stop();
			assertThat(cluster.commands()).endsWith("put {grpc-port=}").doesNotContain("leave");
		});
	}

	@Test
	void backsOffWithoutTheGrpcServerOfSpring() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterGrpcServerAutoConfiguration.class))
			.withBean(FakeCluster.class)
			.withClassLoader(new FilteredClassLoader(GrpcServerStartedEvent.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("clusterGrpcServerPortPublisher"));
	}

	@Test
	void backsOffWithoutACluster() {
		this.contextRunner.withPropertyValues("clusterboot.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(GrpcServerPortPublisher.class));
	}

	private static void awaitMetadata(ApplicationContext context, Map<String, String> metadata) {
		Cluster cluster = context.getBean(Cluster.class);
		Awaitility.await()
			.atMost(Patience.LIMIT)
			.untilAsserted(() -> assertThat(cluster.state().selfMember().map(Member::metadata)).contains(metadata));
	}

	/** Records the state of the cluster when the server is about to stop. */
	static final class StateRecorder {

		private final Cluster cluster;

		private final AtomicReference<ClusterState> state;

		StateRecorder(Cluster cluster, AtomicReference<ClusterState> state) {
			this.cluster = cluster;
			this.state = state;
		}

		@EventListener
		@Order
		void onServerShutdown(GrpcServerShutdownEvent event) {
			if (!event.getServer().isShutdown()) {
				this.state.set(this.cluster.state());
			}
		}

	}

}
