package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.clusterboot.entities.EntityDeadlines;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.OnEachMember;
import io.clusterboot.spring.OnOneMember;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * A bean with {@link ClusterEntity @ClusterEntity}. Its checks throw an
 * {@link InvalidEntityException}.
 *
 * @param beanName the name of the bean
 * @param beanClass its class, without a proxy
 * @param annotation the annotation of that class
 */
record EntityDefinition(String beanName, Class<?> beanClass, ClusterEntity annotation) {

	private static final Set<String> CACHING = Set.of(Cacheable.class.getName(), CachePut.class.getName(),
			CacheEvict.class.getName(), Caching.class.getName(), "javax.cache.annotation.CacheResult",
			"javax.cache.annotation.CachePut", "javax.cache.annotation.CacheRemove",
			"javax.cache.annotation.CacheRemoveAll");

	/**
	 * Returns the interface of an entity, or else its class. Its name is that of the
	 * type.
	 */
	static Class<?> typeOf(Class<?> beanClass, ClusterEntity annotation) {
		return (annotation.value() != void.class) ? annotation.value() : beanClass;
	}

	String typeName() {
		return MessageNames.of(typeOf(this.beanClass, this.annotation));
	}

	boolean hasInterface() {
		return this.annotation.value() != void.class;
	}

	/** Checks what is known before any bean exists. */
	void check(ConfigurableListableBeanFactory beans) {
		Class<?> type = this.annotation.value();
		boolean alwaysOn = !this.annotation.ids().isEmpty();
		if (!hasInterface() && !alwaysOn) {
			throw invalid("has neither an interface nor 'ids', so nothing would activate it",
					"Name the interface of its callers in @ClusterEntity, or an EntityIds bean in 'ids'");
		}
		if (!alwaysOn && !this.annotation.idsInterval()
			.equals(AnnotationUtils.getDefaultValue(ClusterEntity.class, "idsInterval"))) {
			throw invalid("has an idsInterval, but no 'ids'",
					"Name an EntityIds bean in 'ids', or remove the interval");
		}
		if (!this.annotation.concurrentRuns().isEmpty() && ScheduledMethod.methodsOf(this.beanClass).isEmpty()) {
			throw invalid("has concurrentRuns, but no @Scheduled method",
					"Remove it. To limit calls, set clusterboot.entities.concurrency");
		}
		if (MailboxBypasses.annotationsOf(this.beanClass)
			.anyMatch((found) -> OnEachMember.class.equals(found.getType()))) {
			throw invalid("has @OnEachMember, but each id runs on one member", "Move that work to another bean");
		}
		if (hasInterface() && !type.isAssignableFrom(this.beanClass)) {
			throw invalid("does not implement " + type.getName(), "Name one of its interfaces in @ClusterEntity");
		}
		MailboxBypasses.check(this.beanClass, alwaysOn);
		Stream.of(this.beanClass, type).flatMap(MailboxBypasses::annotationsOf).forEach(this::checkAnnotation);
		if (!beans.containsBeanDefinition(this.beanName)
				|| !(definition(beans).isPrototype() || EntityGuard.SCOPE.equals(definition(beans).getScope()))
				|| ScopedProxyUtils.isScopedTarget(this.beanName)) {
			throw invalid("is declared as the bean '" + this.beanName + "', which is not a plain prototype",
					"Remove its scope or its @Bean method, and let component scanning or @Import find the class");
		}
		if (beans.findAnnotationOnBean(this.beanName, OnOneMember.class, false) != null) {
			throw invalid("has @OnOneMember on its @Bean method", "Remove it, as each id is on one member anyway");
		}
		if (!hasInterface()) {
			EntityInterface.checkName(this.beanClass);
			return;
		}
		EntityInterface.check(type);
		for (Method method : type.getMethods()) {
			checkMethod(method, definition(beans));
		}
	}

	private void checkAnnotation(MergedAnnotation<?> found) {
		String name = found.getType().getName();
		if (CACHING.contains(name)) {
			throw invalid(
					"has @" + found.getRoot().getType().getSimpleName()
							+ ((found.getSource() instanceof Method method) ? " on " + method.getName() + "()" : "")
							+ ", but all ids share a cache, so one id could get the value of another",
					"Keep the value in a field, or move the annotation to a method of another bean that takes the id as an argument");
		}
		if (name.equals("io.github.resilience4j.timelimiter.annotation.TimeLimiter")) {
			Loggers.ENTITIES.warn(
					"Risky annotation on an entity: @TimeLimiter on {}. The work continues after the timeout, during the next call. Limit the time at the caller",
					found.getSource());
		}
	}

	private void checkMethod(Method method, RootBeanDefinition definition) {
		Method implementation = ClassUtils.getMostSpecificMethod(method, this.beanClass);
		// the compiler of Kotlin adds overrides that only delegate
		if (method.isDefault() && !method.isBridge() && !implementation.equals(method)
				&& !KotlinDetector.isKotlinType(this.beanClass)) {
			throw invalid("overrides the default method " + method.getName() + "(), which runs at the caller",
					"Remove the body of that method from the interface");
		}
		if (method.getParameterCount() == 0 && isCallback(implementation, definition)) {
			throw invalid("exposes the lifecycle method " + method.getName() + "() in its interface",
					"Use different methods for callers and for the start and the end of an instance");
		}
	}

	private boolean isCallback(Method method, RootBeanDefinition definition) {
		List<String> names = Stream.of(definition.getInitMethodNames(), definition.getDestroyMethodNames())
			.filter(Objects::nonNull)
			.flatMap(Stream::of)
			.toList();
		MergedAnnotations annotations = MergedAnnotations.from(method);
		return names.contains(method.getName())
				|| (names.contains(AbstractBeanDefinition.INFER_METHOD)
						&& List.of("close", "shutdown").contains(method.getName()))
				|| annotations.isPresent("jakarta.annotation.PostConstruct")
				|| annotations.isPresent("jakarta.annotation.PreDestroy")
				|| EntityInterface.LIFECYCLES.stream()
					.anyMatch((lifecycle) -> lifecycle.isAssignableFrom(this.beanClass)
							&& ClassUtils.hasMethod(lifecycle, method.getName()));
	}

	/**
	 * Resolves the deadlines and the arguments of a sole constructor. Spring would notice
	 * a missing bean only at the first call.
	 */
	void checkDependencies(ConfigurableListableBeanFactory beans) {
		if (!this.annotation.deadlines().isEmpty()) {
			bean("deadlines", this.annotation.deadlines(), EntityDeadlines.class, beans);
		}
		RootBeanDefinition definition = definition(beans);
		Constructor<?>[] constructors = this.beanClass.getDeclaredConstructors();
		if (constructors.length != 1 || definition.getFactoryMethodName() != null
				|| definition.getInstanceSupplier() != null || definition.hasConstructorArgumentValues()) {
			return;
		}
		for (int i = 0; i < constructors[0].getParameterCount(); i++) {
			MethodParameter parameter = new MethodParameter(constructors[0], i);
			Class<?> type = parameter.getParameterType();
			boolean mayBeEmpty = type.isArray() || Collection.class.isAssignableFrom(type)
					|| Map.class.isAssignableFrom(type);
			try {
				beans.resolveDependency(new DependencyDescriptor(parameter, !mayBeEmpty), this.beanName);
			}
			catch (NoSuchBeanDefinitionException ex) {
				throw invalid("cannot be created: " + ex.getMessage(),
						"Define one such bean. The id is passed to EntityLifecycle.activate, and ClusterEntities provides other entities");
			}
		}
	}

	private <T> T bean(String attribute, String name, Class<T> type, ConfigurableListableBeanFactory beans) {
		if (!beans.containsBean(name) || !type.isInstance(beans.getBean(name))) {
			throw invalid(
					"has the " + attribute + " '" + name + "', which is no bean of the type " + type.getSimpleName(),
					"Define that bean, or correct the name");
		}
		return beans.getBean(name, type);
	}

	/** Refuses a bean whose deadlines or ids no host would read. */
	static void checkUnnamed(List<EntityDefinition> entities, ConfigurableListableBeanFactory beans) {
		checkUnnamed("deadlines", EntityDeadlines.class,
				entities.stream().map((entity) -> entity.annotation.deadlines()).toList(), beans);
		checkUnnamed("ids", EntityIds.class, entities.stream().map((entity) -> entity.annotation.ids()).toList(),
				beans);
	}

	private static void checkUnnamed(String attribute, Class<?> type, List<String> named,
			ConfigurableListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(type, false, false)) {
			if (!named.contains(name) && Stream.of(beans.getAliases(name)).noneMatch(named::contains)) {
				throw new InvalidEntityException("No entity names the " + type.getSimpleName() + " bean '" + name + "'",
						"Add " + attribute + " = \"" + name
								+ "\" to the @ClusterEntity that it wakes, or remove the bean");
			}
		}
	}

	/** Returns the role of the hosts; empty for all members. */
	String role(ConfigurableListableBeanFactory beans) {
		return resolve("role", this.annotation.role(), beans);
	}

	Duration idleTimeout(ConfigurableListableBeanFactory beans) {
		return parse("idleTimeout", resolve("idleTimeout", this.annotation.idleTimeout(), beans));
	}

	@Nullable Duration maxCallTime(ConfigurableListableBeanFactory beans) {
		String text = resolve("maxCallTime", this.annotation.maxCallTime(), beans);
		return text.isEmpty() ? null : parseWithUnit("maxCallTime", text);
	}

	/** Returns null if the type sets no limit. */
	@Nullable Integer concurrentRuns(ConfigurableListableBeanFactory beans) {
		String text = resolve("concurrentRuns", this.annotation.concurrentRuns(), beans);
		if (!text.matches("([1-9][0-9]{0,8})?")) {
			throw invalid("has the concurrentRuns '" + text + "'", "Use a positive whole number, such as 4");
		}
		return text.isEmpty() ? null : Integer.valueOf(text);
	}

	private Duration parseWithUnit(String attribute, String text) {
		if (text.matches("[+0-9]+")) {
			throw invalid("has the " + attribute + " '" + text + "'", "Add a unit, as in 30s or 2m");
		}
		return parse(attribute, text);
	}

	/** Creates the bean of the ids, so call it only when all other beans exist. */
	EntityType.@Nullable Listing listing(ConfigurableListableBeanFactory beans, Notices notices) {
		String name = this.annotation.ids();
		return name.isEmpty() ? null
				: new EntityType.Listing(bean("ids", name, EntityIds.class, beans),
						parseWithUnit("idsInterval", resolve("idsInterval", this.annotation.idsInterval(), beans)),
						ScheduledMethod.of(this, beans, notices));
	}

	@Nullable EntityDeadlines deadlines(ConfigurableListableBeanFactory beans) {
		String name = this.annotation.deadlines();
		return name.isEmpty() ? null : (time) -> beans.getBean(name, EntityDeadlines.class).dueBy(time);
	}

	private Duration parse(String attribute, String text) {
		try {
			Duration timeout = DurationStyle.detectAndParse(text);
			Assert.isTrue(TimeUnit.MILLISECONDS.convert(timeout) > 0, "it is below 1 ms");
			return timeout;
		}
		catch (IllegalArgumentException ex) {
			throw invalid("has the " + attribute + " '" + text + "': " + ex.getMessage(),
					"Use a positive duration, such as 30s or 2m");
		}
	}

	private String resolve(String attribute, String text, ConfigurableListableBeanFactory beans) {
		String resolved = Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), "").strip();
		if (resolved.contains("${")) {
			throw invalid("has the " + attribute + " '" + resolved + "'", "Set the property of that placeholder");
		}
		return resolved;
	}

	private RootBeanDefinition definition(ConfigurableListableBeanFactory beans) {
		return (RootBeanDefinition) beans.getMergedBeanDefinition(this.beanName);
	}

	InvalidEntityException invalid(String problem, String action) {
		return new InvalidEntityException(this.beanClass, problem, action);
	}

}
