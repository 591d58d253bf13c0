package io.clusterboot.internal.spring.ownership;

import io.clusterboot.spring.OnOneMember;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.NameMatchMethodPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Registers the {@link Lifecycle} beans with {@link OnOneMember @OnOneMember}, and
 * prevents Spring from starting them with the application.
 */
public final class SingletonBeanPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {

	private final ObjectProvider<Singletons> singletons;

	private final AnnotationVerifier verifier = new AnnotationVerifier();

	private @Nullable ListableBeanFactory beans;

	public SingletonBeanPostProcessor(ObjectProvider<Singletons> singletons) {
		this.singletons = singletons;
		setProxyTargetClass(true);
		NameMatchMethodPointcut pointcut = new NameMatchMethodPointcut();
		pointcut.setMappedNames("isAutoStartup", "isPauseable", "getPhase");
		this.advisor = new DefaultPointcutAdvisor(pointcut, (MethodInterceptor) SingletonBeanPostProcessor::intercept);
	}

	/** Spring neither starts nor pauses the bean, and stops it after the singletons. */
	private static Object intercept(MethodInvocation invocation) throws Throwable {
		return (invocation.proceed() instanceof Integer phase) ? Math.min(phase, SmartLifecycle.DEFAULT_PHASE - 1)
				: (Object) false;
	}

	@Override
	public void setBeanFactory(BeanFactory beanFactory) {
		super.setBeanFactory(beanFactory);
		this.beans = (beanFactory instanceof ListableBeanFactory listable) ? listable : null;
	}

	@Override
	protected boolean isEligible(Object bean, String beanName) {
		return bean instanceof SmartLifecycle && findAnnotation(beanName) != null;
	}

	@Override
	protected boolean isEligible(Class<?> targetClass) {
		return SmartLifecycle.class.isAssignableFrom(targetClass) && targetClass.isAnnotationPresent(OnOneMember.class);
	}

	private @Nullable OnOneMember findAnnotation(String beanName) {
		return (this.beans != null && this.beans.containsBean(beanName))
				? this.beans.findAnnotationOnBean(beanName, OnOneMember.class, false) : null;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		this.verifier.verify(userClass(bean), beanName);
		Object processed = super.postProcessAfterInitialization(bean, beanName);
		if (processed instanceof Lifecycle lifecycle) {
			OnOneMember annotation = findAnnotation(beanName);
			if (annotation != null) {
				String name = userClass(bean).getName();
				this.singletons.getObject().get(annotation, name).add(lifecycle);
			}
		}
		return processed;
	}

	private static Class<?> userClass(Object bean) {
		return ClassUtils.getUserClass(AopUtils.getTargetClass(bean));
	}

}
