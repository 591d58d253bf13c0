package io.clusterboot.spring.autoconfigure.diagnostics;

import java.util.List;
import java.util.Map;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.spring.autoconfigure.ConfigurationMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClusterPropertiesCheck}.
 */
class ClusterPropertiesCheckTests {

	@Test
	void everyDocumentedPropertyExists() {
		for (String name : ConfigurationMetadata.read().keySet()) {
			accepts(name);
		}
	}

	@Test
	void everyFormOfANameIsAccepted() {
		accepts("clusterboot.seedNodes");
		accepts("clusterboot.seed_nodes");
		accepts("clusterboot.seed-nodes[0]");
		accepts("clusterboot.metadata.zone.name");
		accepts("clusterboot.min-members-by-role.pricing");
		accepts("clusterboot.routers.quotes.tail-chopping.interval");
		accepts("clusterbooter.seed-node");
	}

	@Test
	void aMisspeltPropertyIsRejectedWithASuggestion() {
		rejects("clusterboot.seed-node", "clusterboot.seed-node: does not exist. Did you mean clusterboot.seed-nodes?");
		rejects("clusterboot.seednode", "Did you mean clusterboot.seed-nodes?");
		rejects("clusterboot.failure-detector.acceptable-pauze",
				"Did you mean clusterboot.failure-detector.acceptable-pause?");
		rejects("clusterboot.messaging.ask-timout", "Did you mean clusterboot.messaging.ask-timeout?");
		rejects("clusterboot.routers.quotes.stratgy", "Did you mean clusterboot.routers.quotes.strategy?");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aPropertyThatMayBelongToALaterVersionOnlyWarns(CapturedOutput output) {
		accepts("clusterboot.discovery.zookeeper");
		accepts("clusterboot.workflows.enabled");
		assertThat(output).contains("clusterboot.discovery.zookeeper has no effect",
				"clusterboot.workflows.enabled has");
	}

	@Test
	void aMisplacedDotOrSecretIsRejected() {
		rejects("clusterboot.cache-names", "does not exist");
		rejects("clusterboot.seed.nodes", "does not exist");
		rejects("clusterboot.secret", "does not exist");
		rejects("clusterboot.seeds", "Did you mean clusterboot.seed-nodes?");
	}

	@Test
	void environmentVariablesAreAccepted() {
		acceptsVariable("CLUSTERBOOT_SEEDNODES");
		acceptsVariable("CLUSTERBOOT_SEED_NODES");
		acceptsVariable("CLUSTERBOOT_SEEDNODES_0_");
		acceptsVariable("CLUSTERBOOT_MINMEMBERSBYROLE_PRICING");
		acceptsVariable("CLUSTERBOOT_FAILURE_DETECTOR_ACCEPTABLE_PAUSE");
		acceptsVariable("CLUSTERBOOT_ROUTERS_QUOTES_STRATEGY");
	}

	@Test
	void theVariablesOfAKubernetesServiceAreAccepted() {
		acceptsVariable("CLUSTERBOOT_SERVICE_HOST");
		acceptsVariable("CLUSTERBOOT_SERVICE_PORT_HTTP");
		acceptsVariable("CLUSTERBOOT_PORT_8080_TCP_ADDR");
	}

	@Test
	void aMisspeltEnvironmentVariableIsRejected() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> checkVariable("CLUSTERBOOT_SEED_NODE"))
			.withMessage("CLUSTERBOOT_SEED_NODE: does not exist. Did you mean clusterboot.seed-nodes?");
	}

	@Test
	void aDurationNeedsAUnit() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> check("clusterboot.failure-detector.acceptable-pause", "30"))
			.withMessage("clusterboot.failure-detector.acceptable-pause: has no unit. "
					+ "Write 30s for seconds or 30ms for milliseconds");
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> check("clusterboot.quorum.expire-after", 600));
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> check("clusterboot.routers.quotes.await-members", "${missing:5}"));
		assertThatCode(() -> check("clusterboot.leave-timeout", "0")).doesNotThrowAnyException();
		assertThatCode(() -> check("clusterboot.min-members", "2")).doesNotThrowAnyException();
	}

	@Test
	void seedNodesWithThePrefixClusterAreRejectedInEachForm() {
		for (String name : List.of("cluster.seed-nodes", "cluster.seedNodes", "cluster.seed_nodes",
				"cluster.seed-nodes[0]", "cluster.seed-nodes[0].host")) {
			rejects(name, "Rename the prefix");
		}
		for (String name : List.of("CLUSTER_SEEDNODES", "CLUSTER_SEED_NODES", "CLUSTER_SEEDNODES_0",
				"CLUSTER_SEED_NODES_0_")) {
			assertThatExceptionOfType(InvalidSettingException.class).as(name)
				.isThrownBy(() -> checkVariable(name))
				.withMessageContaining("Rename the prefix");
		}
	}

	@Test
	void thePrefixClusterMayBelongToOtherSoftware() {
		acceptsVariable("CLUSTER_NAME");
		accepts("cluster.seed-nodes-file");
		for (String own : List.of("enabled=true", "seed-nodes[0]=a:1", "seedNodes=a:1", "contact-points.jdbc=true")) {
			assertThatCode(() -> checkNextToOtherSeedNodes(own)).as(own).doesNotThrowAnyException();
		}
	}

	@Test
	void aPrefixThatIsRenamedExceptForTheSeedNodesIsRejected() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> checkNextToOtherSeedNodes("name=shop"))
			.withMessageContaining("Rename the prefix");
	}

	private static void checkNextToOtherSeedNodes(String own) {
		String[] property = own.split("=", 2);
		check(new MockEnvironment().withProperty("cluster.seed-nodes", "a:1")
			.withProperty("clusterboot." + property[0], property[1]));
	}

	private static void accepts(String name) {
		assertThatCode(() -> check(name, "value")).as(name).doesNotThrowAnyException();
	}

	private static void rejects(String name, String message) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> check(name, "value"))
			.withMessageContaining(message);
	}

	private static void acceptsVariable(String name) {
		assertThatCode(() -> checkVariable(name)).as(name).doesNotThrowAnyException();
	}

	private static void check(String name, Object value) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of(name, value)));
		check(environment);
	}

	private static void checkVariable(String name) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.replace(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, new SystemEnvironmentPropertySource(
					StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.of(name, "value")));
		check(environment);
	}

	private static void check(Environment environment) {
		new ClusterPropertiesCheck(environment).postProcessBeanFactory(new DefaultListableBeanFactory());
	}

}
