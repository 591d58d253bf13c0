package io.clusterboot.lighthouse;

import java.time.Duration;
import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link LighthouseApplication}.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class LighthouseApplicationTests {

	@Test
	void formsAClusterWithoutAWebServer(CapturedOutput output) {
		try (ConfigurableApplicationContext context = run("--clusterboot.name=shop")) {
			assertThat(context).isNotInstanceOf(WebServerApplicationContext.class);
			ClusterState state = awaitAgreement(context);
			assertThat(state.name()).isEqualTo("shop");
			assertThat(state.selfMember().orElseThrow().roles()).containsExactly("lighthouse");
			assertThat(state.selfMember().orElseThrow().metadata()).containsEntry("clusterboot.topics", "none");
			assertThat(output).contains("Lighthouse 127.0.0.1:").contains("web server off");
		}
		assertThat(output).contains("This node left the cluster");
	}

	@Test
	void readsTheTimeoutFactorsFromTheVariablesOfTheChart() {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("pod-systemEnvironment",
					Map.of("CLUSTERBOOT_TIMEOUTFACTOR", "2", "CLUSTERBOOT_FORMERTIMEOUTFACTOR", "4")));
		SpringApplication application = new SpringApplication(LighthouseApplication.class);
		application.setEnvironment(environment);
		try (ConfigurableApplicationContext context = application.run("--clusterboot.port=0")) {
			assertThat(context.getBean(ClusterSettings.class).timeoutFactor()).isEqualTo(2);
			assertThat(context.getBean(ClusterSettings.class).formerTimeoutFactor()).isEqualTo(4);
		}
	}

	@Test
	void watchesTheAgreement() {
		try (ConfigurableApplicationContext context = run()) {
			assertThat(context.getBeanProvider(ScheduledTaskHolder.class)
				.stream()
				.flatMap((holder) -> holder.getScheduledTasks().stream())).map(Object::toString)
				.containsExactly(AgreementMonitor.class.getName() + ".check");
		}
	}

	@Test
	void refusesSeedNodesWithAnotherPrefix() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> SpringApplication.run(LighthouseApplication.class, "--cluster.seed-nodes=").close())
			.withMessageContaining("Rename the prefix");
	}

	@Test
	void servesTheActuatorIfAServerPortIsSet() {
		try (ConfigurableApplicationContext context = run("--server.port=0")) {
			awaitAgreement(context);
			RestClient client = RestClient
				.create("http://localhost:" + context.getEnvironment().getRequiredProperty("local.server.port"));
			assertThat(client.get().uri("/actuator/cluster").retrieve().body(String.class)).contains("\"agreed\":true");
			assertThat(client.get().uri("/actuator/cluster/services").retrieve().body(String.class))
				.contains("\"name\":\"lighthouse\"", "\"handlersKnown\":true", "\"services\":[]");
			assertThat(client.get().uri("/actuator/health/readiness").retrieve().body(String.class))
				.contains("\"status\":\"UP\"");
		}
	}

	private static ConfigurableApplicationContext run(String... arguments) {
		String[] all = new String[arguments.length + 1];
		System.arraycopy(arguments, 0, all, 0, arguments.length);
		all[arguments.length] = "--clusterboot.port=0";
		return SpringApplication.run(LighthouseApplication.class, all);
	}

	private static ClusterState awaitAgreement(ConfigurableApplicationContext context) {
		Cluster cluster = context.getBean(Cluster.class);
		await().atMost(Duration.ofSeconds(20)).until(() -> cluster.state().agreed());
		return cluster.state();
	}

}
