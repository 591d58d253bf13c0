package io.clusterboot.spring.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.clusterboot.internal.transport.Transport;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.diagnostics.ClusterDiagnosticsAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.context.properties.ConfigurationPropertiesReportEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.env.EnvironmentEndpointAutoConfiguration;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests the properties for a shared secret, and that no output contains one. In the
 * tables, {@code @} stands for a secret and {@code ~} for {@code --clusterboot}.
 */
@ExtendWith(OutputCaptureExtension.class)
class SecretPropertiesTests {

	private static final String MARK = "h1dden";

	private static final String SECRET = MARK + "-0123456789abcdef0123456789";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			~.security.secret=h1dden   | fewer than 32 characters. Create a random secret with: openssl rand -hex 32
			~.security.secrte=@        | Did you mean clusterboot.security.secret?
			""")
	void aFailureIsExplainedWithoutTheSecret(String arguments, String reason, CapturedOutput output) {
		assertThatException().isThrownBy(() -> start(Map.of(), arguments).close());
		assertThat(output).contains("APPLICATION FAILED TO START", reason).doesNotContain(MARK);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource(delimiter = '|',
			textBlock = """
					~.security.secret= ~.security.insecure=true                 | the secret is empty
					~.security.secret=@${MISSING}                               | placeholder that was not resolved
					~.security.secret=@ ~.security.accepted-secrets=@,h1dden    | clusterboot.security.accepted-secrets[1]
					~.security.secret=@ ~.security.accepted-secrets=@,          | the secret is empty
					~.security.secret=@ ~.security.accepted-secrets[0]=h1dden   | a secret that contains a comma
					~.security.secret=@ ~.security.accepted-secrets[1]=@        | numbered from 0 without a gap
					~.security.secret=@ ~.security.accepted-secrets.old=@       | does not exist
					~.security.secret=@ ~.security.accepted-secrets[0].value=@  | does not exist
					~.security.secret=@ ~.security.accepted-secret=@            | Did you mean clusterboot.security.accepted-secrets?
					~.security.accepted-secrets=@                               | has no effect without clusterboot.security.secret
					~.security.secret=@ ~.ssl.bundle=cluster                    | either a secret or certificates
					~.security.secret=@ ~.ssl.bundle=cluster ~.host=10.0.0.5    | either a secret or certificates
					~.security.secret[0]=@                                      | does not exist
					~.security=@                                                | Did you mean clusterboot.security.secret
					~.secret=@                                                  | does not exist
					~.securty.secret=@                                          | does not exist
					~.ssl.key=@                                                 | does not exist
					~.security.secret=@ ~.security.allow-commands=perhaps       | perhaps
					~.security.secret=@ ~.quorum.expire-after=soon              | soon
					~.host=10.0.0.5                                             | Set clusterboot.security.secret to the same secret
					""")
	void otherFailuresAreExplainedWithoutTheSecret(String arguments, String reason, CapturedOutput output) {
		aFailureIsExplainedWithoutTheSecret(arguments + " --logging.level.io.clusterboot=debug "
				+ "--logging.level.org.springframework.boot.diagnostics=debug", reason, output);
	}

	@Test
	@Tag("slow")
	void misspeltVariablesAreReportedWithoutTheSecret(CapturedOutput output) {
		start(Map.of("CLUSTERBOOT_SECRET", SECRET, "CLUSTERBOOT_SECURITY_SECRET_FILE", SECRET), "~.name=shop").close();
		assertThatException().isThrownBy(() -> start(Map.of("CLUSTERBOOT_SECURITY_SECRETS", SECRET), "~.name=shop"));
		assertThat(output)
			.contains("CLUSTERBOOT_SECRET has no effect on the cluster. Did you mean CLUSTERBOOT_SECURITY_SECRET?",
					"CLUSTERBOOT_SECURITY_SECRET_FILE has no effect", "Did you mean clusterboot.security.secret?")
			.doesNotContain(MARK);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource(delimiter = '|', textBlock = """
			CLUSTERBOOT_SECRET           | ~.security.insecure=true                     | true
			CLUSTER_BOOT_SECURITY_SECRET | ~.security.insecure=true                     | true
			CLUSTERBOOT_SECRET           | ~.security.insecure=true ~.security.secret=@ | false
			CLUSTERBOOT_SEEDS            | ~.security.insecure=true                     | false
			""")
	void aMisnamedSecretWarnsThatTheNodeIsUnencrypted(String variable, String arguments, boolean warns,
			CapturedOutput output) {
		start(Map.of(variable, SECRET), arguments).close();
		assertThat(output).contains(variable + " has no effect").doesNotContain(MARK);
		assertThat(output.getAll().contains("? This member runs unencrypted until you set CLUSTERBOOT_SECURITY_SECRET"))
			.isEqualTo(warns);
	}

	@ParameterizedTest
	@Tag("long")
	@CsvSource({ "never, CLUSTERBOOT_SECURITY_ACCEPTEDSECRETS", "always, CLUSTERBOOT_SECURITY_ACCEPTED_SECRETS" })
	void aSecretOpensTheNodeToOtherMachinesAndNoEndpointShowsIt(String show, String accepted, CapturedOutput output) {
		Map<String, Object> variables = Map.of("CLUSTER_SECRET", SECRET + "\n", accepted, SECRET + "b",
				"CLUSTERBOOT_SECURITY_SECRET", SECRET.replace('0', 'x'));
		try (ConfigurableApplicationContext context = start(variables,
				"~.security.secret=${CLUSTER_SECRET} ~.host=10.0.0.5 --management.endpoints.web.exposure.include=* "
						+ "--management.endpoint.env.show-values=" + show
						+ " --management.endpoint.configprops.show-values=" + show)) {
			ClusterProperties properties = context.getBean(ClusterProperties.class);
			assertThat(properties.security().acceptedSecrets()).containsExactly(SECRET + "b");
			assertThat(context.getBean(Transport.class)).isInstanceOf(GrpcTransport.class);
			EnvironmentEndpoint environment = context.getBean(EnvironmentEndpoint.class);
			String shown = new JsonMapper().writeValueAsString(List.of(environment.environment(null),
					environment.environmentEntry("clusterboot.security.secret"), properties.toString(),
					context.getBean(ConfigurationPropertiesReportEndpoint.class).configurationProperties()));
			assertThat(shown).contains("CLUSTER_SECRET", "\"acceptedSecrets\"").doesNotContain(MARK);
		}
		assertThat(output).doesNotContain(MARK);
	}

	private static ConfigurableApplicationContext start(Map<String, Object> variables, String arguments) {
		StandardEnvironment environment = new StandardEnvironment();
		String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
		environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.environment(environment)
			.run(Stream.of(arguments.split(" +", -1))
				.map((argument) -> argument.replace("~", "--clusterboot").replace("@", SECRET))
				.toArray(String[]::new));
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterDiagnosticsAutoConfiguration.class, EnvironmentEndpointAutoConfiguration.class,
			ConfigurationPropertiesReportEndpointAutoConfiguration.class })
	static class Application {

		@Bean
		FakeCluster cluster() {
			return new FakeCluster();
		}

	}

}
