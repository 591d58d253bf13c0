package io.clusterboot.spring.autoconfigure.ownership;

import java.util.Objects;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.ownership.TaskConfigurer;
import io.clusterboot.spring.ClusterTasks;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterTasks}. This
 * auto-configuration also applies if the cluster is disabled.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@Conditional(ClusterTasksAutoConfiguration.OnConfigurer.class)
public final class ClusterTasksAutoConfiguration {

	/** The application may inject its own configurer or holder of tasks by type. */
	@Bean
	@Fallback
	@Lazy(false)
	TaskConfigurer clusterTaskConfigurer(ConfigurableApplicationContext context) {
		return new TaskConfigurer(context);
	}

	/** Matches a configurer other than the one that Spring Boot has for observations. */
	static final class OnConfigurer implements ConfigurationCondition {

		@Override
		public ConfigurationPhase getConfigurationPhase() {
			return ConfigurationPhase.REGISTER_BEAN;
		}

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
			return Stream.of(beans.getBeanNamesForType(SchedulingConfigurer.class, true, false))
				.map((name) -> beans.getType(name, false))
				.anyMatch((type) -> type == null || !type.getName().startsWith("org.springframework.boot."));
		}

	}

}
