package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.spring.ClusterEntity;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds and checks the {@link ClusterEntity @ClusterEntity} beans, and lets only an
 * activation create their instances. Each application has it, as the definition of a bean
 * may hide its class.
 */
public final class EntityGuard implements BeanFactoryPostProcessor, BeanPostProcessor, ApplicationContextAware, Scope {

	/**
	 * Replaces the scope prototype, in which each search for beans creates an instance.
	 */
	static final String SCOPE = "clusterEntity";

	private static final ThreadLocal<@Nullable Activation> ACTIVATION = new ThreadLocal<>();

	private final Set<Class<?>> otherClasses = ConcurrentHashMap.newKeySet();

	private List<EntityDefinition> definitions = List.of();

	private @Nullable ApplicationContext context;

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.context = context;
	}

	/** Whether a bean is declared as an entity. It creates no bean. */
	public static boolean hasEntities(ConfigurableListableBeanFactory beans) {
		return !find(beans).isEmpty();
	}

	static List<EntityDefinition> find(ConfigurableListableBeanFactory beans) {
		List<EntityDefinition> found = new ArrayList<>();
		for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
			Class<?> type = beans.getType(name, false);
			ClusterEntity annotation = (type != null) ? annotationOf(type) : null;
			if (type != null && annotation != null) {
				found.add(new EntityDefinition(name, ClassUtils.getUserClass(type), annotation));
			}
		}
		return found;
	}

	static @Nullable ClusterEntity annotationOf(Class<?> type) {
		return AnnotatedElementUtils.findMergedAnnotation(type, ClusterEntity.class);
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		UnhostedEntityCheck.install(Objects.requireNonNull(this.context));
		this.definitions = find(beans);
		Map<String, EntityDefinition> byName = new TreeMap<>();
		for (EntityDefinition entity : this.definitions) {
			entity.check(beans);
			String name = entity.typeName();
			EntityDefinition other = byName.put(name, entity);
			if (other != null) {
				throw entity.invalid("has the type '" + name + "', as does the bean '" + other.beanName() + "'",
						"Keep one bean for each interface, and give interfaces different names with @MessageName");
			}
			if (beans.getBeanNamesForType(HostedEntities.class, true, false).length == 0) {
				throw entity.invalid("is registered too late to be hosted",
						"Register it before ClusterEntitiesAutoConfiguration");
			}
			beans.getBeanDefinition(entity.beanName()).setAutowireCandidate(false);
			beans.getBeanDefinition(entity.beanName()).setScope(SCOPE);
			if (!ScheduledMethod.methodsOf(entity.beanClass()).isEmpty()) {
				// a proxy of its interfaces would lack those methods
				beans.getBeanDefinition(entity.beanName())
					.setAttribute(AutoProxyUtils.PRESERVE_TARGET_CLASS_ATTRIBUTE, true);
			}
			beans.registerScope(SCOPE, this);
		}
	}

	List<EntityDefinition> definitions() {
		return this.definitions;
	}

	/** Creates an instance for an activation. */
	static EntityBean create(String beanName, BeanFactory beans, EntityClass type, @Nullable ActiveEntities active) {
		Activation activation = new Activation(beanName, type.isScheduled);
		ACTIVATION.set(activation);
		try {
			Object created = beans.getBean(beanName);
			Object exposed = Objects.requireNonNullElse(activation.exposed, created);
			return new EntityBean(exposed, Objects.requireNonNullElse(activation.target, exposed), type, active);
		}
		finally {
			ACTIVATION.remove();
		}
	}

	/** Outside an activation, returns a placeholder that runs no code of the entity. */
	@Override
	public Object get(String beanName, ObjectFactory<?> instances) {
		Activation activation = ACTIVATION.get();
		if (activation != null && activation.beanName.equals(beanName)) {
			return instances.getObject();
		}
		Class<?> type = this.definitions.stream()
			.filter((entity) -> entity.beanName().equals(beanName))
			.findAny()
			.orElseThrow()
			.beanClass();
		ProxyFactory placeholder = new ProxyFactory(ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.filter(EntityInterface::canBeProxied)
			.toArray(Class<?>[]::new));
		placeholder.setTargetClass(type);
		placeholder.setProxyTargetClass(!Modifier.isFinal(type.getModifiers()));
		placeholder.addAdvice((MethodInterceptor) (call) -> {
			if (ReflectionUtils.isToStringMethod(call.getMethod())) {
				return "Placeholder of the entity " + type.getName();
			}
			throw new InvalidEntityException(type, "is called as a bean, which has no id and no mailbox",
					"Call it through ClusterEntities.get");
		});
		return placeholder.getProxy(type.getClassLoader());
	}

	@Override
	public @Nullable Object remove(String beanName) {
		return null;
	}

	@Override
	public void registerDestructionCallback(String beanName, Runnable callback) {
		// the host destroys each instance
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		Activation activation = ACTIVATION.get();
		if (activation != null && activation.beanName.equals(beanName)) {
			activation.target = bean;
		}
		else if (!this.otherClasses.contains(bean.getClass())) {
			if (annotationOf(bean.getClass()) != null) {
				throw new InvalidEntityException(bean.getClass(),
						"is requested as the bean '" + beanName + "', which would have no id and no mailbox",
						"Let component scanning or @Import find the class, and call it through ClusterEntities.get");
			}
			this.otherClasses.add(bean.getClass());
		}
		return bean;
	}

	/**
	 * Keeps an instance from the processors of {@code @Scheduled}, which would call it
	 * outside its mailbox. They follow this one, and no processor can skip only some. So
	 * it calls the others itself, and returns null, after which Spring calls none.
	 */
	@Override
	public @Nullable Object postProcessAfterInitialization(Object bean, String beanName) {
		Activation activation = ACTIVATION.get();
		if (activation == null || !activation.isScheduled || !activation.beanName.equals(beanName)) {
			return bean;
		}
		List<BeanPostProcessor> all = processors(Objects.requireNonNull(this.context).getAutowireCapableBeanFactory());
		Object exposed = bean;
		for (BeanPostProcessor next : all.subList(all.indexOf(this) + 1, all.size())) {
			Object result = (next instanceof ScheduledTaskHolder) ? exposed
					: next.postProcessAfterInitialization(exposed, beanName);
			if (result == null) {
				break;
			}
			exposed = result;
		}
		activation.exposed = exposed;
		return null;
	}

	/** Checks that {@link #postProcessAfterInitialization} precedes all that schedule. */
	void checkScheduling(EntityDefinition entity, BeanFactory beans) {
		if (processors(beans).stream()
			.takeWhile((processor) -> !equals(processor))
			.anyMatch(ScheduledTaskHolder.class::isInstance)) {
			throw entity.invalid("has @Scheduled, which a processor of the application would run outside its mailbox",
					"Replace that processor with @EnableScheduling");
		}
	}

	private static List<BeanPostProcessor> processors(BeanFactory beans) {
		return List.copyOf(((AbstractBeanFactory) beans).getBeanPostProcessors());
	}

	private static final class Activation {

		private final String beanName;

		private final boolean isScheduled;

		private @Nullable Object target;

		/** Null unless it differs from what Spring returns. */
		private @Nullable Object exposed;

		private Activation(String beanName, boolean isScheduled) {
			this.isScheduled = isScheduled;
			this.beanName = beanName;
		}

	}

}
