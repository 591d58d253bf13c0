package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.spring.OnOneMember;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Matches each {@link OnOneMember @OnOneMember} with its guard, and fails the start if
 * there is none. Passes the {@link Lifecycle} beans to the {@link Singletons}.
 */
public final class SingletonBeanPostProcessor implements DestructionAwareBeanPostProcessor, SmartInitializingSingleton,
		ApplicationListener<ApplicationEvent> {

	private static final String REFRESH_SCOPE = "refresh";

	private static final String SCOPE_REFRESHED_EVENT = "org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent";

	/** How long the destruction of a bean waits for it to stop, as Spring would. */
	private static final long STOP_TIMEOUT_SECONDS = 10;

	private final ConfigurableApplicationContext context;

	private final ConfigurableListableBeanFactory beans;

	private final LifecycleGuard lifecycleGuard;

	/** The beans that an annotation applies to. */
	private final Set<String> annotated = ConcurrentHashMap.newKeySet();

	/** The class of each bean with jobs. */
	private final Map<String, String> withJobs = new ConcurrentHashMap<>();

	/** The lifecycle beans by their targets. */
	private final Map<Object, Registration> lifecycles = Collections.synchronizedMap(new IdentityHashMap<>());

	private final Set<String> seenClasses = ConcurrentHashMap.newKeySet();

	private volatile boolean initialized;

	public SingletonBeanPostProcessor(ConfigurableApplicationContext context) {
		this.context = context;
		this.beans = context.getBeanFactory();
		this.lifecycleGuard = new LifecycleGuard(this.beans);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		// the target of a scoped proxy is a bean of its own
		if (!(bean instanceof ScopedObject)) {
			inspect(bean, beanName);
		}
		return bean;
	}

	private void inspect(Object bean, String beanName) {
		AnnotatedClass type = AnnotatedClass.of(bean);
		type.verify();
		OnOneMember onBean = (type.isAnnotated() || bean instanceof Lifecycle || hasAnnotatedFactoryMethod(beanName))
				? type.onBean(this.beans, beanName) : null;
		boolean hasJobs = !type.jobs(onBean).isEmpty();
		if (onBean == null && !hasJobs) {
			return;
		}
		type.jobs(onBean).forEach(type::verifyJob);
		if (this.seenClasses.add(type.name())) {
			requireOwnership(type.name());
			if (hasJobs) {
				requireGuardedScheduling(type.name());
			}
			if (onBean != null && !type.listeners().isEmpty()) {
				Loggers.OWNERSHIP.warn("@OnOneMember on {} does not apply to {}. Each member calls these. Move them to "
						+ "another class, or use the bean ClusterLocks in them", type.name(), type.listeners());
			}
		}
		this.annotated.add(beanName);
		if (hasJobs) {
			this.withJobs.put(beanName, type.name());
		}
		if (onBean != null && bean instanceof Lifecycle lifecycle) {
			guard(lifecycle, beanName, onBean, type);
		}
	}

	private boolean hasAnnotatedFactoryMethod(String beanName) {
		if (!this.beans.containsBeanDefinition(beanName)
				|| !(this.beans.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition)) {
			return false;
		}
		Method method = definition.getResolvedFactoryMethod();
		return method != null && AnnotatedElementUtils.hasAnnotation(method, OnOneMember.class);
	}

	private void requireOwnership(String place) {
		if (this.beans.getBeanNamesForType(SingletonLifecycle.class, true, false).length > 0) {
			return;
		}
		String problem = "would run on each member, because ";
		if (!this.context.getEnvironment().getProperty("clusterboot.messaging.enabled", Boolean.class, true)) {
			throw new UnguardedAnnotationException(place, problem + "clusterboot.messaging.enabled is false",
					"Remove this property, as members agree on an owner by messages. To run without a cluster, set "
							+ "clusterboot.enabled=false");
		}
		throw new UnguardedAnnotationException(place, problem + "this application context has no Ownership",
				"Do not exclude the auto-configurations for messaging and ownership, and do not replace the beans "
						+ "Cluster and Transport. To run without a cluster, set clusterboot.enabled=false");
	}

	private void requireGuardedScheduling(String place) {
		String[] processors = this.beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false);
		for (String processor : processors) {
			if (!this.beans.isTypeMatch(processor, GuardedSchedulingPostProcessor.class)) {
				throw new UnguardedAnnotationException(place,
						"cannot keep the bean '" + processor + "' from scheduling its methods on each member",
						"Remove this ScheduledAnnotationBeanPostProcessor, and use @EnableScheduling. To choose a "
								+ "scheduler, use a SchedulingConfigurer");
			}
		}
		if (processors.length == 0) {
			Loggers.OWNERSHIP.warn("The jobs of {} do not run on this member, because scheduling is not enabled. Add "
					+ "@EnableScheduling, unless other members run them", place);
		}
	}

	private void guard(Lifecycle bean, String beanName, OnOneMember annotation, AnnotatedClass type) {
		this.lifecycleGuard.hide(beanName);
		if (this.initialized) {
			this.lifecycleGuard.install();
		}
		Singletons singletons = this.beans.getBean(Singletons.class);
		Registration registration = new Registration(singletons, singletons.get(annotation, type.name()),
				new OwnedBean(beanName, bean));
		if (this.lifecycles.putIfAbsent(AnnotatedClass.targetOf(bean), registration) == null) {
			singletons.add(registration.singleton(), registration.bean());
		}
	}

	/** Also finds the beans that were registered as objects, or created very early. */
	@Override
	public void afterSingletonsInstantiated() {
		for (String name : this.beans.getBeanNamesForType(Lifecycle.class, false, false)) {
			// the lifecycle processor would create a lazy bean and start it in one step
			if (this.beans.containsBeanDefinition(name) && !this.beans.containsSingleton(name)
					&& this.beans.findAnnotationOnBean(name, OnOneMember.class, false) != null) {
				this.beans.getBean(name);
			}
		}
		for (String name : this.beans.getSingletonNames()) {
			Object bean = this.annotated.contains(name) ? null : this.beans.getSingleton(name);
			if (bean != null) {
				postProcessAfterInitialization(bean, name);
			}
		}
		this.initialized = true;
		this.lifecycleGuard.install();
		for (GuardedSchedulingPostProcessor scheduling : this.beans
			.getBeansOfType(GuardedSchedulingPostProcessor.class, true, false)
			.values()) {
			this.withJobs.forEach((name, type) -> {
				if (!scheduling.hasGuarded(name)) {
					throw new UnguardedAnnotationException(type,
							"has no effect, as Spring has not scheduled the bean '" + name + "'",
							"Let Spring create the bean after its post-processors, and do not wrap it in an object that "
									+ "hides its class");
				}
			});
		}
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return this.lifecycles.containsKey(AnnotatedClass.targetOf(bean));
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored") // a stop does not fail
	public void postProcessBeforeDestruction(Object bean, String beanName) {
		Registration registration = this.lifecycles.remove(AnnotatedClass.targetOf(bean));
		if (registration != null) {
			CompletableFuture<Void> stopped = registration.bean().stop(true);
			stopped.thenRun(() -> registration.singletons().remove(registration.singleton(), registration.bean()));
			// a shutdown has waited already
			if (!this.context.isClosed()) {
				stopped.copy().completeOnTimeout(null, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
			}
		}
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ContextRefreshedEvent refreshed) {
			ApplicationContext source = refreshed.getApplicationContext();
			verifyRelative((source == this.context) ? source.getParent() : source);
		}
		else if (event.getClass().getName().equals(SCOPE_REFRESHED_EVENT)) {
			List.copyOf(this.annotated).stream().filter(this::isInRefreshScope).forEach(this.beans::getBean);
		}
	}

	/**
	 * Spring Cloud creates such a bean again only when it is used, which a job is not.
	 */
	private boolean isInRefreshScope(String beanName) {
		return this.beans.containsBeanDefinition(beanName)
				&& REFRESH_SCOPE.equals(this.beans.getBeanDefinition(beanName).getScope());
	}

	/** The post-processors of a context see no bean of its parents and children. */
	private static void verifyRelative(@Nullable ApplicationContext relative) {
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
		verifyRelative(other.getParent());
	}

	private record Registration(Singletons singletons, Singleton singleton, OwnedBean bean) {
	}

}
