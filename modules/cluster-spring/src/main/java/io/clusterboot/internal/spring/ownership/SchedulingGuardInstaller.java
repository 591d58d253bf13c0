package io.clusterboot.internal.spring.ownership;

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
 * {@code @EnableScheduling} or {@code <task:annotation-driven>} defines. It leaves a
 * processor of the application as it is.
 */
final class SchedulingGuardInstaller {

	private static final String NAME = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

	private SchedulingGuardInstaller() {
	}

	static void install(ConfigurableListableBeanFactory beans) {
		install(beans, GuardedSchedulingPostProcessor.class);
	}

	static void install(ConfigurableListableBeanFactory beans, Class<?> processor) {
		if (!(beans instanceof BeanDefinitionRegistry registry) || !registry.containsBeanDefinition(NAME)
				|| !isSprings(registry.getBeanDefinition(NAME))) {
			return;
		}
		RootBeanDefinition guard = new RootBeanDefinition(processor);
		guard.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
		guard.setPropertyValues(registry.getBeanDefinition(NAME).getPropertyValues());
		registry.removeBeanDefinition(NAME);
		registry.registerBeanDefinition(NAME, guard);
	}

	/**
	 * Returns what guards the jobs that a processor of Spring would run; null if nothing
	 * does.
	 */
	static @Nullable GuardedSchedulingPostProcessor guardOf(String processor, ConfigurableListableBeanFactory beans) {
		return (beans.getBean(processor) instanceof GuardedSchedulingPostProcessor guarded) ? guarded : null;
	}

	private static boolean isSprings(BeanDefinition definition) {
		return SchedulingConfiguration.class.getName().equals(definition.getFactoryBeanName())
				|| (ScheduledAnnotationBeanPostProcessor.class.getName().equals(definition.getBeanClassName())
						&& definition.getFactoryMethodName() == null && !definition.hasConstructorArgumentValues());
	}

}
