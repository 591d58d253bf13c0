package io.clusterboot.internal.spring.ownership;

import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * Guards the jobs that no definition has revealed, such as those of a {@code @Bean}
 * method that returns an interface. It directly precedes Spring's processor of
 * {@code @Scheduled}, and gives such a bean to a {@link GuardedSchedulingPostProcessor}
 * instead. Both use the same scheduler.
 */
public final class HiddenJobsPostProcessor implements MergedBeanDefinitionPostProcessor,
		DestructionAwareBeanPostProcessor, Ordered, ApplicationContextAware, SchedulingConfigurer, ScheduledTaskHolder,
		ApplicationListener<ContextClosedEvent>, DisposableBean {

	final GuardedSchedulingPostProcessor guarded = new GuardedSchedulingPostProcessor();

	private @Nullable ConfigurableListableBeanFactory beans;

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.beans = ((ConfigurableApplicationContext) context).getBeanFactory();
		this.guarded.setBeanFactory(this.beans);
		this.guarded.setApplicationContext(context);
		this.guarded.setEmbeddedValueResolver(new EmbeddedValueResolver(this.beans));
	}

	/** As the last configurer, it sees the scheduler that the others have chosen. */
	@Override
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		this.guarded.onConfigured(registrar, beans().getBean(SchedulingGuardInstaller.NAME, ScheduledTaskHolder.class));
		this.guarded.scheduleLike(registrar);
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		this.guarded.onApplicationEvent(event);
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	/** Spring sorts only processors of this type after all others, as it does its own. */
	@Override
	public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String beanName) {
	}

	@Override
	public @Nullable Object postProcessAfterInitialization(Object bean, String beanName) {
		AnnotatedClass type = AnnotatedClass.of(bean);
		if (type.jobs(type.onBean(beans(), beanName)).isEmpty()) {
			this.guarded.onLeftToSpring(type);
			return bean;
		}
		List<BeanPostProcessor> all = List.copyOf(((AbstractBeanFactory) beans()).getBeanPostProcessors());
		for (BeanPostProcessor next : all.subList(all.indexOf(this) + 1, all.size())) {
			Object result = ((next instanceof ScheduledAnnotationBeanPostProcessor) ? this.guarded : next)
				.postProcessAfterInitialization(bean, beanName);
			if (result != null && result != bean) {
				throw new UnguardedAnnotationException(type.name(),
						"cannot guard a bean that " + next.getClass().getName() + " replaces",
						"Declare the class as the return type of its @Bean method");
			}
		}
		// Spring keeps the bean, and skips the processors that have just been called
		return null;
	}

	@Override
	public Set<ScheduledTask> getScheduledTasks() {
		return this.guarded.getScheduledTasks();
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return this.guarded.requiresDestruction(bean);
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String beanName) {
		this.guarded.postProcessBeforeDestruction(bean, beanName);
	}

	@Override
	public void destroy() {
		this.guarded.destroy();
	}

	private ConfigurableListableBeanFactory beans() {
		return Objects.requireNonNull(this.beans);
	}

}
