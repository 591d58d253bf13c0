package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStoreAutoConfiguration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link IsolatedTestEnvironmentPostProcessor} with the configuration file of
 * an application.
 */
@Tag("slow")
class IsolatedTestEnvironmentPostProcessorTests {

	@TempDir
	private Path directory;

	private final Map<String, Object> variables = new HashMap<>();

	@BeforeEach
	void writeConfigurationFile() throws IOException {
		Files.writeString(this.directory.resolve("application.yml"), """
				clusterboot:
				  name: orders
				  host: 10.0.0.5
				  port: 7946
				  bind-port: 7946
				  seed-nodes: [ "10.0.0.5:7946", "10.0.0.6:7946" ]
				  bind-host: 10.0.0.5
				  min-members: 2
				  min-members-by-role: { worker: 2, Front_End: 3 }
				  quorum.mode: ${mode-of-file:witness}
				  security.insecure: true
				""");
	}

	@Test
	void aTestFormsAClusterOfItsOwn() {
		ClusterSettings settings = start();
		assertThat(settings.address()).isEqualTo(new NodeAddress("127.0.0.1", 0));
		assertThat(settings.bindPort()).isZero();
		assertThat(settings.seedNodes()).isEmpty();
		assertThat(settings.minMembers()).isOne();
		assertThat(settings.bindHost()).isEqualTo("127.0.0.1");
		assertThat(settings.minMembersByRole().values()).containsOnly(0);
		assertThat(settings.name()).isEqualTo("orders");
	}

	@Test
	void theTestCanSetOtherValues() {
		ClusterSettings settings = start("--clusterboot.port=7950", "--clusterboot.seed-nodes=127.0.0.1:7950");
		assertThat(settings.address().port()).isEqualTo(7950);
		assertThat(settings.bindPort()).isEqualTo(7950);
		assertThat(settings.seedNodes()).containsExactly(new NodeAddress("127.0.0.1", 7950));
	}

	@Test
	void aTestKeepsItsOwnMinimumAndTheBindHostForItsOwnHost() {
		ClusterSettings settings = start("--clusterboot.host=10.0.0.9", "--clusterboot.min-members-by-role.worker=1");
		assertThat(settings.bindHost()).isEqualTo("10.0.0.5");
		assertThat(settings.minMembersByRole()).isEqualTo(Map.of("worker", 1, "Front_End", 0));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void warnsOfAVariableThatLeadsToOtherNodesUnlessTheTestOverridesIt(CapturedOutput output) {
		this.variables.putAll(Map.of("CLUSTERBOOT_SEED_NODES", "127.0.0.1:1", "CLUSTERBOOT_QUORUM_MODE", "seeds"));
		start("--clusterboot.seed-nodes=127.0.0.1:2");
		assertThat(output).doesNotContain("This test is not isolated");
		assertThat(start().seedNodes()).containsExactly(new NodeAddress("127.0.0.1", 1));
		assertThat(output).contains("This test is not isolated: CLUSTERBOOT_SEED_NODES");
	}

	@ParameterizedTest
	@CsvSource({ "--mode-of-file=witness, SEEDS", "--mode-of-file=WITNESS, SEEDS", "--mode-of-file=none, NONE",
			"--clusterboot.quorum.mode=witness, WITNESS" })
	void onlyTheTestCanSetAWitness(String argument, QuorumMode mode) {
		assertThat(start(argument).quorum().mode()).isEqualTo(mode);
	}

	@Test
	@Tag("long")
	void contextsOfATestShareASecretIfItsVariableIsMissing() throws IOException {
		Files.writeString(this.directory.resolve("application.properties"), """
				clusterboot.security.secret=${NO_SUCH_SECRET}
				clusterboot.security.accepted-secrets[0]=${NO_SUCH_OLD_SECRET}
				""");
		assertThat(start(ClusterProperties.class).security().secret()).isNotNull()
			.isEqualTo(start(ClusterProperties.class).security().secret());
	}

	private ClusterSettings start(String... arguments) {
		return start(ClusterSettings.class, arguments);
	}

	private <T> T start(Class<T> bean, String... arguments) {
		String location = "spring.config.location=" + this.directory.toUri();
		StandardEnvironment environment = new StandardEnvironment();
		String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
		environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, this.variables));
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.environment(environment)
			.properties(location)
			.run(arguments)) {
			return context.getBean(bean);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = JdbcLeaseStoreAutoConfiguration.class)
	static class Application {

		@Bean
		Cluster cluster() {
			return new FakeCluster();
		}

	}

}
