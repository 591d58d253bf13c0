package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;
import java.util.Map;

import javax.management.MBeanServer;
import javax.management.ObjectName;

import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.map;

/**
 * Tests for {@link ClusterEndpointAutoConfiguration}.
 */
class ClusterEndpointAutoConfigurationTests {

	private final FakeCluster cluster = new FakeCluster()
		.show(FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP)));

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withInitializer((context) -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
		.withUserConfiguration(Application.class)
		.withPropertyValues("management.endpoints.web.exposure.include=cluster");

	@Test
	void hasEndpointIfExposed() {
		this.contextRunner.withBean(FakeCluster.class)
			.run((context) -> assertThat(context).hasSingleBean(ClusterEndpoint.class)
				.hasSingleBean(ClusterEndpointWebExtension.class));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@Tag("slow")
	@Tag("patient")
	void logsThatADefaultForAllEndpointsAllowsCommands(CapturedOutput output) {
		ApplicationContextRunner runner = this.contextRunner.withBean(FakeCluster.class);
		runner.run((context) -> assertThat(output).doesNotContain("accepts commands"));
		runner.withPropertyValues("management.endpoints.access.default=unrestricted")
			.run((context) -> assertThat(output).containsOnlyOnce("accepts commands"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void hasNoEndpointIfNotExposed() {
		this.contextRunner.withBean(FakeCluster.class)
			.withPropertyValues("management.endpoints.web.exposure.include=health")
			.run((context) -> assertThat(context).doesNotHaveBean(ClusterEndpoint.class)
				.doesNotHaveBean(ClusterEndpointWebExtension.class));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void hasNoEndpointWithoutAccess() {
		this.contextRunner.withBean(FakeCluster.class)
			.withPropertyValues("management.endpoint.cluster.access=none")
			.run((context) -> assertThat(context).doesNotHaveBean(ClusterEndpoint.class));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void hasNoEndpointWithoutACluster() {
		this.contextRunner.withPropertyValues("clusterboot.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ClusterEndpoint.class));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void backsOffIfTheApplicationDefinesAnEndpoint() {
		ClusterEndpoint own = new ClusterEndpoint(this.cluster, null, null, List.of());
		this.contextRunner.withBean(FakeCluster.class)
			.withBean("own", ClusterEndpoint.class, () -> own)
			.run((context) -> assertThat(context).getBean(ClusterEndpoint.class).isSameAs(own));
	}

	@Test
	void showsTheLoadOfMembersThatReportOne() {
		Member silent = FakeCluster.member(7947, MemberStatus.UP);
		Member busy = Member.builder(FakeCluster.member(7946, MemberStatus.UP).id())
			.roles(silent.roles())
			.upNumber(1)
			.appVersion("1.4.2")
			.load(new MemberLoad(420, 100, 300, 200))
			.build();
		this.cluster.show(FakeCluster.state(1, busy, silent));
		assertThat(new ClusterEndpoint(this.cluster, null, null, List.of()).cluster().members())
			.extracting(ClusterDescriptor.MemberDescriptor::load)
			.containsExactly(new ClusterDescriptor.LoadDescriptor(0.42, 0.1, 0.3, 0.2), null);
	}

	@Test
	@Tag("slow")
	void supportsReadAndWriteOperationsOverJmx() {
		this.contextRunner.withBean(FakeCluster.class, () -> this.cluster)
			.withPropertyValues("spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=cluster",
					"management.endpoints.jmx.domain=cluster.test", "management.endpoint.cluster.access=unrestricted")
			.run((context) -> {
				MBeanServer server = context.getBean(MBeanServer.class);
				ObjectName name = new ObjectName("cluster.test:type=Endpoint,name=Cluster");
				assertThat(server.invoke(name, "cluster", new Object[0], new String[0]))
					.asInstanceOf(map(String.class, Object.class))
					.containsEntry("name", "test")
					.containsEntry("self", Map.of("address", "127.0.0.1:7946", "incarnation", "8946", "status", "UP",
							"roles", List.of()));
				Object done = server.invoke(name, "change", new Object[] { "127.0.0.1:7946", "leave" },
						new String[] { String.class.getName(), String.class.getName() });
				assertThat(done).asInstanceOf(map(String.class, Object.class))
					.containsEntry("address", "127.0.0.1:7946");
				assertThat(this.cluster.commands()).containsExactly("leave 127.0.0.1:7946");
			});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
