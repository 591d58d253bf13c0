package io.clusterboot.spring.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.OnOneMember;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests which readers see the values of the application. */
@Tag("slow")
class ShowValuesTests {

	private static final Authentication OPERATOR = new TestingAuthenticationToken("olga", "", "ROLE_OPERATOR");

	private static final Authentication CUSTOMER = new TestingAuthenticationToken("carl", "", "ROLE_CUSTOMER");

	private static final List<String> VALUES = List.of("secret-row", "secret-lock", "secret-id", "secret-cause",
			"secret-zone");

	private final WebApplicationContextRunner servlet = new WebApplicationContextRunner()
		.withInitializer((context) -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
		.withUserConfiguration(Application.class)
		.withPropertyValues("management.endpoints.web.exposure.include=cluster,health");

	private final FakeCluster cluster = new FakeCluster()
		.show(FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP, Map.of("zone", "secret-zone"))));

	@Test
	void noPathShowsAValueWithoutALogin() {
		this.servlet.withUserConfiguration(CustomerImport.class, Sensor.class)
			.withBean("sensors", EntityIds.class, () -> () -> List.of("secret-id"))
			.withPropertyValues("clusterboot.port=0", "clusterboot.metadata.zone=secret-zone",
					"clusterboot.watchdog.warn-after=1s", "management.endpoint.health.show-details=always")
			.run((context) -> {
				MockMvcTester mvc = MockMvcTester.from(context);
				String self = context.getBean(Cluster.class).self().address().toString();
				List<String> paths = Stream
					.of("", "/" + self, "/" + self + "/why", "/history", "/traffic", "/topics", "/services",
							"/entities", "/jobs", "/jobs/import", "/replica-report", "/caches/prices",
							"/locks/secret-lock", "/entities/Sensor/secret-id")
					.map("/actuator/cluster"::concat)
					.toList();
				try (ClusterLock lock = context.getBean(ClusterLocks.class)
					.acquire("secret-lock", Duration.ofSeconds(30))) {
					await().atMost(Duration.ofSeconds(30))
						.untilAsserted(() -> assertThat(read(mvc, CUSTOMER, paths)).contains(VALUES)
							.contains("slow-work", "failingIds\":[{")
							.doesNotContain("******", "harmless"));
					assertThat(read(mvc, null, paths)).doesNotContain(VALUES)
						.contains("\"import\"", "\"failed\"", "Sensor", "slow-work", String.valueOf(lock.token()),
								"management.endpoint.cluster.show-values");
					assertThat(read(mvc, null, List.of("/actuator/health/cluster"))).contains("slow-work")
						.doesNotContain(VALUES);
					assertThat(context.getBean(MeterRegistry.class).getMeters().stream().map(Meter::getId).toList())
						.asString()
						.contains("import", "Sensor")
						.doesNotContain(VALUES);
					assertThat(Stream
						.of("/locks/secret-lock", "/locks/other", "/entities/Sensor/secret-id",
								"/entities/Sensor/other")
						.map((path) -> read(mvc, null, List.of("/actuator/cluster" + path)))
						.distinct()).as("answers that could confirm a name").hasSize(1);
				}
			});
	}

	@ParameterizedTest
	@CsvSource({ "when-authorized, false, false, true, false", "always, true, true, true, true",
			"never, false, false, false, false" })
	void followsThePropertyAndTheRoles(String show, boolean anonymous, boolean customer, boolean operator,
			boolean jmx) {
		this.servlet.withBean(FakeCluster.class, () -> this.cluster)
			.withPropertyValues("management.endpoint.cluster.show-values=" + show,
					"management.endpoint.cluster.roles=ROLE_OPERATOR",
					"management.endpoint.cluster.cache.time-to-live=1m", "spring.jmx.enabled=true",
					"management.endpoints.jmx.exposure.include=cluster", "management.endpoints.jmx.domain=values.test")
			.run((context) -> {
				MockMvcTester mvc = MockMvcTester.from(context);
				assertThat(Stream.of(OPERATOR, CUSTOMER, null)
					.map((user) -> read(mvc, user, List.of("/actuator/cluster")).contains("secret-zone")))
					.containsExactly(operator, customer, anonymous);
				assertThat(context.getBean(MBeanServer.class)
					.invoke(new ObjectName("values.test:type=Endpoint,name=Cluster"), "cluster", new Object[0],
							new String[0]))
					.asString()
					.contains(jmx ? "zone=secret-zone" : "zone=******");
			});
	}

	@ParameterizedTest
	@CsvSource({ "clusterboot.security.secret=0123456789abcdef0123456789abcdef, true",
			"clusterboot.name=plain, false" })
	void theClusterPortShowsValuesOnlyWithTls(String property, boolean shown) {
		this.servlet.withPropertyValues("clusterboot.port=0", "clusterboot.metadata.zone=secret-zone", property)
			.run((context) -> {
				ManagementService port = context.getBean(ManagementService.class);
				await().atMost(Duration.ofSeconds(30))
					.untilAsserted(() -> assertThat(port.handle("{}".getBytes(StandardCharsets.UTF_8)).join())
						.asString(StandardCharsets.UTF_8)
						.contains("\"zone\":\"" + (shown ? "secret-zone" : HiddenValues.HIDDEN)));
			});
	}

	private static String read(MockMvcTester mvc, Authentication user, List<String> paths) {
		return paths.stream()
			.map((path) -> mvc.get().uri(path))
			.map((request) -> ((user != null) ? request.principal(user) : request).exchange())
			.map((result) -> assertThat(result).hasStatusOk().bodyText().actual())
			.collect(Collectors.joining("\n"));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	@EnableScheduling
	static class CustomerImport {

		@Scheduled(fixedDelayString = "1h")
		@OnOneMember("import")
		void run() {
			throw new IllegalArgumentException("secret-row");
		}

	}

	@ClusterEntity(ids = "sensors")
	static class Sensor {

		@Scheduled(fixedDelay = 10)
		void poll() {
			throw new IllegalStateException("secret-cause");
		}

	}

}
