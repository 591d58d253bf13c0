package io.clusterboot.internal.spring.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.TransactionObserver;
import org.aopalliance.aop.Advice;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.NativeDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Proxies each {@link CacheManager} by its class, so that it can still be injected as
 * such, replaces a listed {@link Cache} bean with its view, and observes transactions,
 * caching annotations and caches of ACLs. It runs first, so that the decorators of other
 * post-processors wrap the views. A parameter of its {@code @Bean} method would
 * initialize the application's factory beans before autowiring works, so it receives what
 * it needs through callbacks.
 */
public final class CacheManagerPostProcessor
		implements SmartInstantiationAwareBeanPostProcessor, PriorityOrdered, BeanFactoryAware, EnvironmentAware {

	private final Function<Environment, ClusterCaches> binder;

	private @Nullable ConfigurableListableBeanFactory beans;

	private @Nullable ClusterCaches caches;

	public CacheManagerPostProcessor(Function<Environment, ClusterCaches> binder) {
		this.binder = binder;
	}

	@Override
	public void setBeanFactory(BeanFactory beans) {
		this.beans = (ConfigurableListableBeanFactory) beans;
	}

	@Override
	public void setEnvironment(Environment environment) {
		this.caches = this.binder.apply(environment);
	}

	private ConfigurableListableBeanFactory beans() {
		return Objects.requireNonNull(this.beans);
	}

	public ClusterCaches caches() {
		return Objects.requireNonNull(this.caches);
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	/** Generates the class of the proxy ahead of time. */
	@Override
	public Class<?> determineBeanType(Class<?> type, String beanName) {
		if (!(CacheManager.class.isAssignableFrom(type) || AclCaches.canObserve(type)) || !needsProxy(type)) {
			return type;
		}
		ProxyFactory factory = proxyFactory(type);
		factory.setTargetClass(type);
		return factory.getProxyClass(beans().getBeanClassLoader());
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (Transaction.SUPPORTED && caches().hasNames()) {
			TransactionObserver.observe(bean);
		}
		if (caches().hasNames()) {
			ReactiveTransactions.observe(bean, caches().openTransactions(), beans().getBeanClassLoader());
			CacheCall.observe(bean, beans());
		}
		if (bean instanceof Cache cache && caches().hasNames()) {
			return viewOf(cache);
		}
		if (!(bean instanceof CacheManager || AclCaches.canObserve(bean.getClass())) || !needsProxy(bean.getClass())) {
			return bean;
		}
		// A native image has a proxy only for the type that the bean declares
		Class<?> declared = (NativeDetector.inNativeImage() && beans().containsBeanDefinition(beanName))
				? beans().getMergedBeanDefinition(beanName).getResolvableType().toClass() : bean.getClass();
		ProxyFactory factory = proxyFactory(declared.isInterface() ? declared : bean.getClass());
		factory.setTarget(bean);
		if (!(bean instanceof CacheManager manager)) {
			caches().onAclCacheObserved();
			factory.addAdvice(AclCaches.observer());
			return factory.getProxy(beans().getBeanClassLoader());
		}
		CacheManagerInterceptor views = new CacheManagerInterceptor(manager, caches());
		factory.addAdvisor(new EveryMethod(views));
		Object proxy = factory.getProxy(beans().getBeanClassLoader());
		shortenGetCache(proxy, views);
		return proxy;
	}

	/** A subclass stays, because other beans may ask for it by its class. */
	private Cache viewOf(Cache bean) {
		Cache target = Decorators.targetOf(bean);
		SharedCache shared = (!ProviderView.isView(target) && CacheProviders.findObstacle(target).isEmpty())
				? caches().find(target.getName()) : null;
		Cache view = (shared != null) ? shared.viewOf(target) : null;
		return (view != null && target.getClass().isInstance(view)) ? Decorators.replaceTarget(bean, view) : bean;
	}

	/**
	 * Each hit calls {@code getCache}, and the chain of advice would cost as much as the
	 * rest of the view. A call that does not use this callback reaches the advice.
	 */
	private static void shortenGetCache(Object proxy, CacheManagerInterceptor views) {
		if (proxy instanceof Factory callbacks && callbacks.getCallback(0) instanceof MethodInterceptor chain) {
			MethodInterceptor direct = (self, method, arguments,
					fast) -> CacheManagerInterceptor.isGetCache(method, arguments)
							? views.getCache((String) arguments[0]) : chain.intercept(self, method, arguments, fast);
			callbacks.setCallback(0, direct);
		}
	}

	static boolean isProxy(CacheManager manager) {
		return manager instanceof Advised advised
				&& Stream.of(advised.getAdvisors()).anyMatch(EveryMethod.class::isInstance);
	}

	private boolean needsProxy(Class<?> type) {
		return caches().hasNames() && !CacheProviders.isRemote(type) && type != NoOpCacheManager.class
				&& findObstacle(type).isEmpty();
	}

	private static ProxyFactory proxyFactory(Class<?> type) {
		ProxyFactory factory = new ProxyFactory();
		factory.setProxyTargetClass(!type.isInterface() && !Proxy.isProxyClass(type));
		factory.setInterfaces(ClassUtils.getAllInterfacesForClass(type));
		return factory;
	}

	/** Returns why a class cannot be proxied, as the end of a sentence about it. */
	static Optional<String> findObstacle(Class<?> type) {
		if (Proxy.isProxyClass(type)) {
			return Optional.empty();
		}
		Class<?> userClass = ClassUtils.getUserClass(type);
		if (Modifier.isFinal(userClass.getModifiers()) || userClass.isSealed()) {
			return Optional.of("is final");
		}
		// Such a method would run on the empty fields of the proxy
		return Stream.of(userClass.getMethods())
			.filter((method) -> method.getDeclaringClass() != Object.class)
			.filter((method) -> Modifier.isFinal(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()))
			.map(Method::getName)
			.findFirst()
			.map((method) -> "has the final method " + method);
	}

	/** Without a pointcut, a call of the proxy does not look up its method. */
	private record EveryMethod(Advice advice) implements Advisor {

		@Override
		public Advice getAdvice() {
			return this.advice;
		}

	}

}
