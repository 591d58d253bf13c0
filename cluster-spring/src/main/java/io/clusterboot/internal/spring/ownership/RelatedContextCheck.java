package io.clusterboot.internal.spring.ownership;

import io.clusterboot.spring.OnOneMember;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Fails the start if a parent or a child of the context of the cluster would run work
 * with {@link OnOneMember @OnOneMember}, as post-processors see only their own context.
 */
public final class RelatedContextCheck implements ApplicationListener<ContextRefreshedEvent> {

	private final ApplicationContext context;

	public RelatedContextCheck(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		ApplicationContext source = event.getApplicationContext();
		verify((source == this.context) ? source.getParent() : source);
	}

	private static void verify(@Nullable ApplicationContext relative) {
		if (!(relative instanceof ConfigurableApplicationContext other) || !other.isActive()
				|| other.getBeanNamesForType(SingletonBeanPostProcessor.class, true, false).length > 0) {
			return;
		}
		ConfigurableListableBeanFactory beans = other.getBeanFactory();
		boolean schedules = beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true,
				false).length > 0;
		for (String name : beans.getSingletonNames()) {
			Object bean = beans.getSingleton(name);
			if (bean != null && (schedules || bean instanceof Lifecycle)) {
				AnnotatedClass type = AnnotatedClass.of(bean);
				OnOneMember onBean = type.onBean(beans, name);
				if (onBean != null || (schedules && !type.jobs(null).isEmpty())) {
					throw new UnguardedAnnotationException(type.name(),
							"would run on each member, because its application context is not that of the cluster",
							"Move the bean '" + name + "' to the context that has the auto-configuration");
				}
			}
		}
		verify(other.getParent());
	}

}
