package io.clusterboot.internal.spring.ownership;

import java.util.Set;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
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
public final class SchedulingGuardInstaller implements BeanFactoryPostProcessor {

	private static final String NAME = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

	private volatile Set<String> earlyObjects = Set.of();

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		this.earlyObjects = Set.of(beans.getSingletonNames());
		if (beans instanceof BeanDefinitionRegistry registry && registry.containsBeanDefinition(NAME)) {
			BeanDefinition original = registry.getBeanDefinition(NAME);
			if (isSprings(original)) {
				RootBeanDefinition guarded = new RootBeanDefinition(GuardedSchedulingPostProcessor.class);
				guarded.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
				guarded.setPropertyValues(original.getPropertyValues());
				registry.removeBeanDefinition(NAME);
				registry.registerBeanDefinition(NAME, guarded);
			}
		}
	}

	/** Whether a bean existed before Spring created any post-processor of beans. */
	boolean precededPostProcessors(String beanName) {
		return this.earlyObjects.contains(beanName);
	}

	private static boolean isSprings(BeanDefinition definition) {
		return SchedulingConfiguration.class.getName().equals(definition.getFactoryBeanName())
				|| (ScheduledAnnotationBeanPostProcessor.class.getName().equals(definition.getBeanClassName())
						&& definition.getFactoryMethodName() == null && !definition.hasConstructorArgumentValues());
	}

}
