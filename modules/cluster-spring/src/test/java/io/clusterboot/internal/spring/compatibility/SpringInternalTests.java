package io.clusterboot.internal.spring.compatibility;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.support.DefaultLifecycleProcessor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Lists what this project needs of Spring beyond its public API.
 * {@code .ci/boot-versions} runs this file on each line of Spring Boot, so it uses no
 * other test class.
 */
class SpringInternalTests {

	@Test
	void theseInternalsRemain() {
		assertThat(Stream.of(SpringInternal.values()).map(SpringInternal::toString)).containsExactlyInAnyOrder(
				"org.springframework.cache.caffeine.CaffeineCacheManager.createCaffeineCache()",
				"org.springframework.cache.caffeine.CaffeineCacheManager.dynamic",
				"org.springframework.cache.concurrent.ConcurrentMapCacheManager.dynamic",
				"org.springframework.cache.interceptor.SimpleKey.params",
				"org.springframework.context.event.AbstractApplicationEventMulticaster.getApplicationListeners()",
				"org.springframework.context.event.SimpleApplicationEventMulticaster.getErrorHandler()",
				"org.springframework.context.event.SimpleApplicationEventMulticaster.getTaskExecutor()",
				"org.springframework.context.event.SimpleApplicationEventMulticaster.invokeListener()",
				"org.springframework.context.support.DefaultLifecycleProcessor.getLifecycleBeans()",
				"org.springframework.integration.channel.AbstractExecutorChannel.executor",
				"org.springframework.integration.endpoint.AbstractPollingEndpoint.adviceChain",
				"org.springframework.scheduling.config.ScheduledTaskRegistrar.oneTimeTasks",
				"org.springframework.scheduling.support.CronTrigger.zoneId");
	}

	@ParameterizedTest
	@EnumSource
	void thisVersionOfSpringHas(SpringInternal internal) {
		assertThatNoException().isThrownBy(internal::require);
	}

	@Test
	void aNativeImageKeepsMethodsAndFields() {
		RuntimeHints hints = new RuntimeHints();
		AotServices.factories()
			.load(RuntimeHintsRegistrar.class)
			.stream()
			.filter(SpringInternal.Hints.class::isInstance)
			.forEach((registrar) -> registrar.registerHints(hints, getClass().getClassLoader()));
		assertThat(hints).matches(RuntimeHintsPredicates.reflection().onFieldAccess(SimpleKey.class, "params"))
			.matches(RuntimeHintsPredicates.reflection()
				.onMethodInvocation(DefaultLifecycleProcessor.class, "getLifecycleBeans"));
	}

}
