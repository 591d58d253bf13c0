package io.clusterboot.spring.autoconfigure.diagnostics;

import io.clusterboot.InvalidSettingException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.StandardEnvironment;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link RemovedPropertiesCheck}. */
@Tag("slow")
class RemovedPropertiesCheckTests {

	@ParameterizedTest
	@CsvSource({ "clusterboot.shutdown-timeout, MAP, true", "clusterboot.shutdownTimeout, MAP, true",
			"CLUSTERBOOT_SHUTDOWN_TIMEOUT, SYSTEM_ENVIRONMENT, true",
			"CLUSTERBOOT_SHUTDOWNTIMEOUT, SYSTEM_ENVIRONMENT, true", "clusterboot.shutdown-timeout, MAP, false" })
	void aRemovedPropertyFailsTheStartAndNamesItsSuccessors(String name, TestPropertyValues.Type source,
			boolean enabled) {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertyValues.of(name + "=20s").applyTo(environment, source);
		SpringApplicationBuilder application = new SpringApplicationBuilder(Object.class).environment(environment)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF);
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> application.run("--clusterboot.enabled=" + enabled).close())
			.withMessageContainingAll("clusterboot.shutdown-timeout: ", "clusterboot.leave-timeout",
					"clusterboot.shutdown-work-timeout");
	}

	@Test
	void theSwitchForStrictEventsFailsTheStart() {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Object.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF);
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> application.run("--clusterboot.events.strict-content=false").close())
			.withMessageContainingAll("clusterboot.events.strict-content: ", "always refused");
	}

	@ParameterizedTest
	@CsvSource({ "transactions.callbacks-discard-entities, false, mirrorsDatabase",
			"transactions.reactor-hook, true, spring.reactor.context-propagation",
			"locks.check-open-locks, false, repeat a transaction", "save-entities-early, false, save in its call",
			"shutdown-task-wait, 0, ThreadPoolTaskExecutor" })
	void aSwitchForAGuessFailsTheStartAndNamesTheRemedy(String name, String value, String remedy) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Object.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF);
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> application.run("--clusterboot." + name + "=" + value).close())
			.withMessageContainingAll("clusterboot." + name + ": has been removed", remedy);
	}

}
