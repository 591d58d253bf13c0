package io.clusterboot.internal.spring.ownership;

import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfiguration;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/**
 * Puts the {@link GuardedSchedulingPostProcessor} in the place of the processor that
 * {@code @EnableScheduling} or {@code <task:annotation-driven>} defines, if a definition
 * reveals a job. Otherwise it adds the {@link HiddenJobsPostProcessor}. It leaves a
 * processor of the application as it is.
 */
final class SchedulingGuardInstaller {

	static final String NAME = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

	private static final String HIDDEN_JOBS = "clusterHiddenJobsPostProcessor";

	private SchedulingGuardInstaller() {
	}

	static void install(ConfigurableListableBeanFactory beans) {
		if (!(beans instanceof BeanDefinitionRegistry registry) || !registry.containsBeanDefinition(NAME)
				|| !isSprings(registry.getBeanDefinition(NAME)) || registry.containsBeanDefinition(HIDDEN_JOBS)) {
			return;
		}
		boolean hasJobs = Stream.of(beans.getBeanNamesForType(Object.class, true, false))
			.anyMatch((name) -> revealsAnnotation(beans, name));
		RootBeanDefinition guard = new RootBeanDefinition(
				hasJobs ? GuardedSchedulingPostProcessor.class : HiddenJobsPostProcessor.class);
		guard.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
		BeanDefinition original = registry.getBeanDefinition(NAME);
		registry.removeBeanDefinition(NAME);
		if (hasJobs) {
			guard.setPropertyValues(original.getPropertyValues());
			registry.registerBeanDefinition(NAME, guard);
			return;
		}
		// The application may inject its ScheduledTaskHolder or SchedulingConfigurer
		guard.setFallback(true);
		// Both have the same order, so Spring calls them in the order of their
		// definitions
		registry.registerBeanDefinition(HIDDEN_JOBS, guard);
		registry.registerBeanDefinition(NAME, original);
	}

	/**
	 * The class of a configuration also has the annotations of its factory methods. A
	 * bean that injects the processor can hand it any job.
	 */
	private static boolean revealsAnnotation(ConfigurableListableBeanFactory beans, String name) {
		Class<?> type = beans.getType(name, false);
		return type != null
				&& (AnnotatedClass.ofType(type).isAnnotated() || AnnotatedClass.ofType(type).injectsScheduling());
	}

	/**
	 * Returns what guards the jobs that a processor of Spring would run; null if nothing
	 * does.
	 */
	static @Nullable GuardedSchedulingPostProcessor guardOf(String processor, ConfigurableListableBeanFactory beans) {
		if (beans.getBean(processor) instanceof GuardedSchedulingPostProcessor guarded) {
			return guarded;
		}
		return (processor.equals(NAME) && beans.containsLocalBean(HIDDEN_JOBS))
				? beans.getBean(HIDDEN_JOBS, HiddenJobsPostProcessor.class).guarded : null;
	}

	private static boolean isSprings(BeanDefinition definition) {
		return SchedulingConfiguration.class.getName().equals(definition.getFactoryBeanName())
				|| (ScheduledAnnotationBeanPostProcessor.class.getName().equals(definition.getBeanClassName())
						&& definition.getFactoryMethodName() == null && !definition.hasConstructorArgumentValues());
	}

}
