package io.clusterboot.internal.spring.ownership;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Creates the annotated beans of the refresh scope again after a refresh. Spring Cloud
 * does so only when a bean is used, which a job is not.
 */
final class RefreshScopeListener implements SmartApplicationListener {

	private static final String SCOPE = "refresh";

	private static final String EVENT = "org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent";

	private final ConfigurableListableBeanFactory beans;

	private final SingletonBeanPostProcessor processor;

	RefreshScopeListener(ConfigurableListableBeanFactory beans, SingletonBeanPostProcessor processor) {
		this.beans = beans;
		this.processor = processor;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return type.getName().equals(EVENT);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		this.processor.annotatedBeans().stream().filter(this::isInScope).forEach(this.beans::getBean);
	}

	private boolean isInScope(String beanName) {
		return this.beans.containsBeanDefinition(beanName)
				&& SCOPE.equals(this.beans.getBeanDefinition(beanName).getScope());
	}

}
