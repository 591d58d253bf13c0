package io.clusterboot.spring.autoconfigure.diagnostics;

import java.util.Optional;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.spring.ClusterEntity;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.integration.annotation.Role;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.integration.config.EnableIntegration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** Tests applications without the modules of features, which this module never has. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class MissingModuleTests {

	private final StandardEnvironment environment = new StandardEnvironment();

	@ParameterizedTest
	@CsvSource({ "clusterboot.cache.names, prices, MAP, clusterboot.cache.names, cluster-caches",
			"clusterboot.cache.names[0], prices, MAP, clusterboot.cache.names[0], cluster-caches",
			"CLUSTERBOOT_CACHE_NAMES, prices, SYSTEM_ENVIRONMENT, clusterboot.cache.names, cluster-caches",
			"clusterboot.hibernate.enabled, true, MAP, clusterboot.hibernate.enabled, cluster-caches",
			"clusterboot.bucket4j.enabled, true, MAP, clusterboot.bucket4j.enabled, cluster-rate-limits",
			"clusterboot.entities.timeout, 5s, MAP, clusterboot.entities.timeout, cluster-entities",
			"clusterboot.integration.enabled, true, MAP, clusterboot.integration.enabled, cluster-integration",
			"clusterboot.websocket.destinations, /topic/**, MAP, clusterboot.websocket.destinations, cluster-websocket" })
	void aPropertyFailsTheStartAndNamesItsModule(String name, String value, TestPropertyValues.Type source,
			String property, String module) {
		TestPropertyValues.of(name + "=" + value).applyTo(this.environment, source);
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> start(Object.class, "--clusterboot.enabled=false"))
			.withMessageContainingAll(property + ": needs the module", "io.clusterboot:" + module);
	}

	@Test
	void aPropertyThatTurnsTheFeatureOffIsAcceptedWithoutAWarning(CapturedOutput output) {
		start(Checked.class, "--clusterboot.bucket4j.enabled=false", "--clusterboot.hibernate.enabled=FALSE");
		assertThat(output).doesNotContain("clusterboot.bucket4j", "clusterboot.hibernate");
	}

	@Test
	void anEntityFailsTheStart(CapturedOutput output) {
		assertThatExceptionOfType(MissingModuleException.class).isThrownBy(() -> start(Cart.class));
		assertThat(output).contains("APPLICATION FAILED TO START",
				"@ClusterEntity on the bean 'missingModuleTests.Cart'",
				"Add the dependency io.clusterboot:cluster-entities");
	}

	@Test
	void aRoleOfSpringIntegrationFailsTheStartUnlessItIsLeftToTheApplication(CapturedOutput output) {
		assertThatException().isThrownBy(() -> start(WithRole.class)).withCauseInstanceOf(MissingModuleException.class);
		assertThat(output).contains("APPLICATION FAILED TO START", "(importer)", "io.clusterboot:cluster-integration");
		start(WithRole.class, "--clusterboot.integration.enabled=false");
	}

	@Test
	void springIntegrationWithoutRolesNeedsNoModule() {
		assertThatNoException().isThrownBy(() -> start(WithoutRole.class));
	}

	@Test
	void shedLockFailsTheStartWithoutALockProvider() {
		assertThatExceptionOfType(MissingModuleException.class).isThrownBy(() -> start(WithShedLock.class))
			.withMessageContainingAll("@EnableSchedulerLock", "cluster-integration");
		start(WithOwnLockProvider.class);
	}

	private void start(Class<?> application, String... arguments) {
		new SpringApplicationBuilder(application).environment(this.environment)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.run(arguments)
			.close();
	}

	@ImportAutoConfiguration(ClusterDiagnosticsAutoConfiguration.class)
	static class Checked {

	}

	@ClusterEntity
	static class Cart {

	}

	@EnableIntegration
	@Import(Checked.class)
	static class WithoutRole {

	}

	@Import(WithoutRole.class)
	static class WithRole {

		@Role("importer")
		@ServiceActivator(inputChannel = "files")
		void handle(String file) {
		}

	}

	@Import(WithShedLock.class)
	static class WithOwnLockProvider {

		@Bean
		LockProvider lockProvider() {
			return (configuration) -> Optional.empty();
		}

	}

	@EnableSchedulerLock(defaultLockAtMostFor = "1m")
	static class WithShedLock {

	}

}
