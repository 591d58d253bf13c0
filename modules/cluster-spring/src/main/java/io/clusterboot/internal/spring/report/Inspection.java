package io.clusterboot.internal.spring.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * A look at the beans of an application that creates none of them. Types are given by
 * name, as their libraries are optional. It reads the beans once, and remembers what it
 * has derived from their classes, so it serves while it {@link #isCurrent is current}.
 * Not thread-safe.
 */
public final class Inspection {

	private final ConfigurableListableBeanFactory beans;

	private final List<String> accepted;

	private final SingletonSupplier<Map<String, Class<?>>> types = SingletonSupplier.of(this::findTypes);

	private final Map<Object, Object> derived = new HashMap<>();

	private final int definitions;

	/** Without those in creation, which the factory counts already. */
	private final long singletons;

	Inspection(ConfigurableListableBeanFactory beans, List<String> accepted) {
		this.beans = beans;
		this.accepted = accepted;
		this.definitions = beans.getBeanDefinitionCount();
		this.singletons = Stream.of(beans.getSingletonNames()).filter(beans::containsSingleton).count();
	}

	/** Returns whether the application still has the beans that were read. */
	boolean isCurrent() {
		return this.beans.getBeanDefinitionCount() == this.definitions
				&& this.beans.getSingletonCount() == this.singletons;
	}

	/**
	 * Computes a value once.
	 * @param key identifies the computation
	 * @param computation may depend only on the definitions and the classes of beans
	 */
	@SuppressWarnings("unchecked")
	public <T> T once(Object key, Supplier<T> computation) {
		// not computeIfAbsent, as one computation may use another
		T value = (T) this.derived.get(key);
		if (value == null) {
			value = computation.get();
			this.derived.put(key, value);
		}
		return value;
	}

	/** Returns whether a class is part of Spring, whose tasks and caches are its own. */
	public static boolean isOfSpring(Class<?> type) {
		String name = type.getName();
		return name.startsWith("org.springframework.") && !name.startsWith("org.springframework.samples.");
	}

	/** Returns whether a type is, extends or implements the named one. */
	public static boolean isA(Class<?> type, String name) {
		return hierarchyOf(type).stream().anyMatch((each) -> each.getName().equals(name));
	}

	static List<Class<?>> hierarchyOf(Class<?> type) {
		List<Class<?>> all = new ArrayList<>();
		for (Class<?> each = type; each != null; each = each.getSuperclass()) {
			all.add(each);
			for (Class<?> implemented : each.getInterfaces()) {
				all.addAll(hierarchyOf(implemented));
			}
		}
		return all;
	}

	public ConfigurableListableBeanFactory beans() {
		return this.beans;
	}

	public boolean isAccepted(String id) {
		return this.accepted.stream().anyMatch((pattern) -> PatternMatchUtils.simpleMatch(pattern, id));
	}

	/** Returns the class of each bean, or its declared type until it exists. */
	public Stream<Class<?>> types() {
		return this.types.obtain().values().stream();
	}

	/** Returns the names of the beans of a type, whether or not they exist yet. */
	List<String> namesOf(String type) {
		return once(type,
				() -> this.types.obtain()
					.entrySet()
					.stream()
					.filter((bean) -> isA(bean.getValue(), type))
					.map(Map.Entry::getKey)
					.toList());
	}

	boolean has(String type) {
		return !namesOf(type).isEmpty();
	}

	/** Returns the singletons of a type that exist, by their names. */
	public <T> Map<String, T> existing(Class<T> type) {
		Map<String, T> found = new LinkedHashMap<>();
		for (String name : once(type,
				() -> this.types.obtain()
					.keySet()
					.stream()
					.filter((any) -> type.isInstance(singleton(any)))
					.toList())) {
			Object bean = singleton(name);
			if (type.isInstance(bean)) {
				found.put(name, type.cast(bean));
			}
		}
		return found;
	}

	private Map<String, Class<?>> findTypes() {
		Map<String, Class<?>> found = new LinkedHashMap<>();
		this.beans.getBeanNamesIterator().forEachRemaining((name) -> {
			Object bean = singleton(name);
			Class<?> type = (bean == null || bean instanceof FactoryBean) ? this.beans.getType(name, false)
					: AopProxyUtils.ultimateTargetClass(bean);
			if (type != null) {
				found.put(name, ClassUtils.getUserClass(type));
			}
		});
		return found;
	}

	/** The factory alone would also return a bean that another thread is creating. */
	private @Nullable Object singleton(String name) {
		return this.beans.containsSingleton(name) ? this.beans.getSingleton(name) : null;
	}

}
