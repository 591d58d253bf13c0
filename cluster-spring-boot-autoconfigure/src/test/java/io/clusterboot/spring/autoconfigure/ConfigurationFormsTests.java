package io.clusterboot.spring.autoconfigure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.internal.spring.membership.address.FakeMachine;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.diagnostics.ClusterDiagnosticsAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests that configuration, as people type it, has the result of its clean form or gets a
 * message with the cause. In the tables, {@code &} separates several settings, and those
 * in capitals are environment variables.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigurationFormsTests {

	private static final String TWO = "clusterboot.seed-nodes=127.0.0.1:1,127.0.0.1:2";

	@ParameterizedTest
	@ValueSource(strings = { "clusterboot.seed-nodes=127.0.0.1:1 , 127.0.0.1:2",
			"clusterboot.seed-nodes=,127.0.0.1:1,,127.0.0.1:2,",
			"clusterboot.seed-nodes=127.0.0.1:1,127.0.0.1:2,127.0.0.1:1,localhost:2",
			"clusterboot.seed-nodes[0]=127.0.0.1:1 & clusterboot.seed-nodes[1]= & clusterboot.seed-nodes[2]=127.0.0.1:2",
			"clusterboot.seed-nodes[0].host=127.0.0.1 & clusterboot.seed-nodes[0].port=1 & clusterboot.seed-nodes[1]=127.0.0.1:2",
			"cluster-boot.seed-nodes=127.0.0.1:1,127.0.0.1:2", "CLUSTERBOOT_SEEDNODES=127.0.0.1:1,127.0.0.1:2",
			"CLUSTERBOOT_SEED_NODES=127.0.0.1:1,127.0.0.1:2",
			"CLUSTERBOOT_SEEDNODES_0_=127.0.0.1:1 & CLUSTERBOOT_SEEDNODES_1_=127.0.0.1:2",
			"CLUSTERBOOT_SEED_NODES_0=127.0.0.1:1 & CLUSTERBOOT_SEED_NODES_1=127.0.0.1:2",
			"CLUSTERBOOT_SEEDS=127.0.0.1:1,127.0.0.1:2 & clusterboot.seed-nodes=${CLUSTERBOOT_SEEDS}",
			TWO + " & CLUSTERBOOT_SERVICE_HOST=10.0.0.9 & CLUSTER_BOOT_PORT=tcp://10.0.0.9:80" })
	void seedNodesHaveTheResultOfTheCleanForm(String form, CapturedOutput output) {
		assertThat(settings(form).seedNodes()).isEqualTo(FakeMachine.seeds("127.0.0.1:1 127.0.0.1:2"));
		assertThat(output).doesNotContain("has no effect");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					clusterboot.seed-nodes=127.0.0.1                        | clusterboot.seed-nodes=127.0.0.1:7946
					clusterboot.seed-nodes=localhost & clusterboot.port=7   | clusterboot.seed-nodes=localhost:7 & clusterboot.port=7
					clusterboot.seed-nodes=LOCALHOST & clusterboot.host=LocalHost | clusterboot.seed-nodes=localhost & clusterboot.host=localhost
					clusterboot.host=[::1]                                  | clusterboot.host=::1
					'clusterboot.host=127.0.0.1 '                           | clusterboot.host=127.0.0.1
					clusterboot.roles=web, pricing,                         | clusterboot.roles=web,pricing
					clusterboot.formation-timeout=PT7S                      | clusterboot.formation-timeout=7s
					clusterboot.quorum.expire-after=Never                   | clusterboot.quorum.expire-after=never
					""")
	void otherValuesHaveTheResultOfTheCleanForm(String form, String clean) {
		assertThat(settings(form)).isEqualTo(settings(clean));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			clusterboot.seed-nodes=http://a:1                  | it is a URL
			clusterboot.seed-nodes=a:1;b:2                     | Separate addresses with commas
			clusterboot.seed-nodes[0]=a:1,b:2                  | An item of a list holds one address
			clusterboot.seed-nodes=${SEEDS}                    | the placeholder has no value
			clusterboot.seed-nodes=a & clusterboot.port=0      | expected host:port
			CLUSTERBOOT_SEED_NODES=["a:1","b:2"]               | quotation marks
			CLUSTERBOOT_SEEDNODES_1=a:1                        | numbered from 0 without a gap
			clusterboot.seeds=a:1                              | clusterboot.seeds: does not exist
			clusterboot.host=127.0.0.1:1                       | belongs in clusterboot.port
			clusterboot.host=[::1]:1                           | belongs in clusterboot.port
			clusterboot.formation-timeout=5 seconds            | not a valid duration
			""")
	void theStartFailsWithTheCause(String form, String cause) {
		runner(form).run((context) -> assertThat(context).getFailure().hasStackTraceContaining(cause));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
							CLUSTERBOOT_SEEDS=a:1             | CLUSTERBOOT_SEEDS has no effect on the cluster. Did you mean clusterboot.seed-nodes?
							CLUSTERBOOT_QUORUM_KIND=witness   | CLUSTERBOOT_QUORUM_KIND has no effect
							CLUSTERBOOT_PEERS=a:1             | CLUSTERBOOT_PEERS has no effect on the cluster. It is not a property
							CLUSTER_BOOT_SEED_NODES=a:1       | Did you mean CLUSTERBOOT_SEED_NODES?
							SPRING_CLUSTERBOOT_SEEDNODES=a:1  | Did you mean CLUSTERBOOT_SEEDNODES?
							spring.clusterboot.seed-nodes=a:1 | Did you mean clusterboot.seed-nodes?
							cluster.boot.seed-nodes=a:1       | Did you mean clusterboot.seed-nodes?
							clusterboot.roles=web;pricing     | has the role 'web;pricing'
							clusterboot.roles=web pricing     | has the role 'web pricing'
							clusterboot.roles=[web, pricing]  | has the role '[web'
							clusterboot.seed-nodes=localhost & clusterboot.port=7 | it is this node itself, on port 7
					'clusterboot.name=shop '          | begins or ends with a space
							clusterboot.seed-nodes=10.0.0.5:1 | Other machines cannot reach this member
							""")
	void theStartWarnsWithTheCause(String form, String cause, CapturedOutput output) {
		settings(form);
		assertThat(output).contains(cause);
	}

	private static ClusterSettings settings(String form) {
		List<ClusterSettings> settings = new ArrayList<>();
		runner(form).run((context) -> settings.add(context.getBean(ClusterSettings.class)));
		return settings.get(0);
	}

	private static ApplicationContextRunner runner(String form) {
		Map<String, Object> variables = new HashMap<>();
		Map<String, Object> properties = new HashMap<>();
		for (String setting : form.split(" & ", -1)) {
			String[] pair = setting.split("=", 2);
			(Character.isUpperCase(pair[0].charAt(0)) ? variables : properties).put(pair[0], pair[1]);
		}
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterDiagnosticsAutoConfiguration.class))
			.withBean(FakeCluster.class)
			.withBean(Transport.class, () -> mock(Transport.class))
			.withInitializer((context) -> {
				MutablePropertySources sources = context.getEnvironment().getPropertySources();
				sources.addFirst(new SystemEnvironmentPropertySource(
						StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
				sources.addFirst(new MapPropertySource("form", properties));
			});
	}

}
