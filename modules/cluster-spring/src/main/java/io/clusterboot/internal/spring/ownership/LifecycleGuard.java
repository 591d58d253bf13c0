package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.spring.compatibility.SpringInternal;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;

/**
 * Hides beans from the lifecycle processor of Spring, which then neither starts nor stops
 * them, whatever asks it to. The beans need no proxy, so they may be final or have final
 * methods, and a call by the application stays an ordinary call.
 */
final class LifecycleGuard {

	private static final String PROCESSOR = AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME;

	private final ConfigurableListableBeanFactory beans;

	private final Set<String> hidden = ConcurrentHashMap.newKeySet();

	private @Nullable DefaultLifecycleProcessor processor;

	LifecycleGuard(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	/** Takes effect with {@link #install}. */
	void hide(String beanName) {
		this.hidden.add(beanName);
	}

	boolean isHidden(String beanName) {
		return this.hidden.contains(beanName);
	}

	/**
	 * Gives the processor a view of the bean factory that lacks the hidden beans, and
	 * checks that it no longer finds them. Does nothing while there are none.
	 */
	synchronized void install() {
		if (this.hidden.isEmpty() || this.processor != null) {
			return;
		}
		String place = "the bean '" + this.hidden.iterator().next() + "'";
		if (!this.beans.containsLocalBean(PROCESSOR)) {
			this.beans.registerSingleton(PROCESSOR, new DefaultLifecycleProcessor());
		}
		Object found = this.beans.getBean(PROCESSOR);
		if (found instanceof DefaultLifecycleProcessor candidate) {
			this.processor = candidate;
			candidate.setBeanFactory((ConfigurableListableBeanFactory) Proxy.newProxyInstance(
					LifecycleGuard.class.getClassLoader(), new Class<?>[] { ConfigurableListableBeanFactory.class },
					(proxy, method, arguments) -> invoke(method, arguments)));
			if (managedBy(candidate).keySet().stream().noneMatch(this.hidden::contains)) {
				return;
			}
		}
		throw new UnguardedAnnotationException(place,
				"cannot keep " + found.getClass().getName() + " from starting the bean on each member",
				"Let the bean '" + PROCESSOR + "' be a DefaultLifecycleProcessor that finds beans in its bean factory");
	}

	/**
	 * Starts the plain {@link Lifecycle} beans that a hidden bean depends on, as the
	 * processor does before it starts a bean. It stops them with the context. They start
	 * only on an owner, as they may do the work of the bean.
	 */
	void startDependencies(String beanName) {
		startDependencies(beanName, new HashSet<>(Set.of(beanName)));
	}

	private void startDependencies(String beanName, Set<String> seen) {
		for (String name : this.beans.getDependenciesForBean(beanName)) {
			if (seen.add(name) && this.beans.containsSingleton(name)
					&& this.beans.getSingleton(name) instanceof Lifecycle dependency) {
				startDependencies(name, seen);
				if (!(dependency instanceof SmartLifecycle) && !isHidden(name)) {
					startUnlessRunning(dependency);
				}
			}
		}
	}

	/** Each singleton starts on a thread of its own, and two may share a dependency. */
	private static void startUnlessRunning(Lifecycle dependency) {
		synchronized (dependency) {
			if (!dependency.isRunning()) {
				dependency.start();
			}
		}
	}

	private @Nullable Object invoke(Method method, @Nullable Object[] arguments) throws Throwable {
		try {
			Object result = method.invoke(this.beans, arguments);
			if (method.getName().equals("getBeanNamesForType") && result instanceof String[] names) {
				return Arrays.stream(names)
					.filter((name) -> !this.hidden.contains(BeanFactoryUtils.transformedBeanName(name)))
					.toArray(String[]::new);
			}
			return result;
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	/** Calls the hook that the processor has for subclasses. */
	private static Map<?, ?> managedBy(DefaultLifecycleProcessor processor) {
		return (Map<?, ?>) Objects.requireNonNull(SpringInternal.LIFECYCLE_BEANS.get(processor));
	}

}
