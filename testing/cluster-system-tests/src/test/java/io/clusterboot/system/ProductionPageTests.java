package io.clusterboot.system;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.spring.autoconfigure.ClusterProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.convert.DurationStyle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Binds the configurations of the guides for deploying. {@link ProductionIT} runs them,
 * and {@link ChartTests} has the one for Kubernetes.
 */
class ProductionPageTests {

	private static final String SECRET = "a-secret-of-more-than-32-characters";

	private static final Host HOST = new Host("192.0.2.7", List.of());

	@ParameterizedTest
	@EnumSource
	void eachPlatformHasTheSecretAndIsReadyOnlyAsAMember(Platform platform) throws IOException {
		BoundConfiguration configuration = bind(platform);
		assertThat(configuration.cluster().security().secret()).isEqualTo(SECRET);
		assertThat(configuration.cluster().port()).isEqualTo(platform.clusterPort());
		assertThat(configuration.values("management.endpoint.health.group.readiness.include"))
			.containsExactly("readinessState", "cluster");
	}

	@ParameterizedTest
	@EnumSource(names = { "MACHINES", "COMPOSE" })
	void seedNodesAreTheServicesOfTheComposeFile(Platform platform) throws IOException {
		assertThat(bind(platform).cluster().seedNodes()).extracting(NodeAddress::host)
			.hasSize(3)
			.containsExactlyElementsOf(Platform.COMPOSE.yaml().path("services").propertyNames());
	}

	@ParameterizedTest
	@EnumSource(names = { "DATABASE", "ECS", "CLOUD_FOUNDRY", "NOMAD" })
	void otherPlatformsUseTheDatabase(Platform platform) throws IOException {
		BoundConfiguration configuration = bind(platform);
		assertThat(configuration.values("clusterboot.contact-points.jdbc")).containsExactly("true");
		assertThat(configuration.values("spring.datasource.url")).hasSize(1);
		assertThat(configuration.cluster().seedNodes()).isEmpty();
	}

	@Test
	void onCloudFoundryAnInstanceLeavesBeforeItIsKilledAndItsPortIsOpen() throws IOException {
		BoundConfiguration configuration = bind(Platform.CLOUD_FOUNDRY);
		ClusterProperties cluster = configuration.cluster();
		for (String timeout : List.of("clusterboot.shutdown-work-timeout", "clusterboot.leave-timeout")) {
			assertThat(configuration.values(timeout)).map(DurationStyle::detectAndParse)
				.singleElement()
				.matches((time) -> cluster.shutdownDelay().plus(time).compareTo(Duration.ofSeconds(10)) < 0);
		}
		assertThat(Platform.CLOUD_FOUNDRY.block("shell")).contains("--port " + cluster.port() + "\n");
	}

	@Test
	void onNomadATaskAnnouncesItsHostAndListensInItsContainer() throws IOException {
		ClusterProperties cluster = bind(Platform.NOMAD).cluster();
		assertThat(cluster.host()).isEqualTo(HOST.address());
		assertThat(cluster.bindHost()).isEqualTo("0.0.0.0");
	}

	private static BoundConfiguration bind(Platform platform) throws IOException {
		return new BoundConfiguration(platform.environment(SECRET, HOST), platform.configuration());
	}

}
