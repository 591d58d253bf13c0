package io.clusterboot.internal.spring.compatibility;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.SpringBootVersion;
import org.springframework.cache.Cache;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.SpringVersion;
import org.springframework.util.ClassUtils;
import org.springframework.util.ErrorHandler;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The methods and fields of Spring that are used although they are not public. Each is
 * resolved on its first use, so a missing one affects only its feature. That feature
 * fails, unless it has a safe way without it and asks {@link #isPresentOrWarn()}.
 */
@SuppressWarnings("ImmutableEnumChecker") // only the result of the lookup is kept
public enum SpringInternal {

	TASK_EXECUTOR("A @ClusterWide event", "org.springframework.context.event.SimpleApplicationEventMulticaster",
			"getTaskExecutor()", Executor.class),

	ERROR_HANDLER("A @ClusterWide event", "org.springframework.context.event.SimpleApplicationEventMulticaster",
			"getErrorHandler()", ErrorHandler.class),

	INVOKE_LISTENER("A @ClusterWide event", "org.springframework.context.event.SimpleApplicationEventMulticaster",
			"invokeListener()", void.class, ApplicationListener.class, ApplicationEvent.class),

	LISTENERS("A @ClusterWide event", "org.springframework.context.event.AbstractApplicationEventMulticaster",
			"getApplicationListeners()", Collection.class, ApplicationEvent.class, ResolvableType.class),

	LIFECYCLE_BEANS("@OnOneMember on a Lifecycle bean", "org.springframework.context.support.DefaultLifecycleProcessor",
			"getLifecycleBeans()", Map.class),

	CRON_ZONE("A cron task of ClusterTasks", "org.springframework.scheduling.support.CronTrigger", "zoneId",
			ZoneId.class),

	POLLER_ADVICE("A poller with a role", "org.springframework.integration.endpoint.AbstractPollingEndpoint",
			"adviceChain", List.class),

	CHANNEL_EXECUTOR("A subscriber with a role", "org.springframework.integration.channel.AbstractExecutorChannel",
			"executor", Executor.class),

	KEY_ELEMENTS("The eviction of one key with several parameters", "org.springframework.cache.interceptor.SimpleKey",
			"params", Object[].class),

	ONE_TIME_TASKS("The report of tasks that run once", "org.springframework.scheduling.config.ScheduledTaskRegistrar",
			"oneTimeTasks", List.class),

	SIMPLE_DYNAMIC("The report of unused caches", "org.springframework.cache.concurrent.ConcurrentMapCacheManager",
			"dynamic", boolean.class),

	CAFFEINE_DYNAMIC("The report of unused caches", "org.springframework.cache.caffeine.CaffeineCacheManager",
			"dynamic", boolean.class),

	CAFFEINE_CACHE("The report of unused caches", "org.springframework.cache.caffeine.CaffeineCacheManager",
			"createCaffeineCache()", Cache.class, String.class);

	private final String feature;

	private final String member;

	/** A method or a field. */
	private final SingletonSupplier<Optional<Object>> resolved;

	private final AtomicBoolean warned = new AtomicBoolean();

	/** Creates a field, or a method if the name ends with parentheses. */
	SpringInternal(String feature, String className, String name, Class<?> type, Class<?>... parameters) {
		this.feature = feature;
		this.member = className + "." + name;
		this.resolved = SingletonSupplier.of(() -> Optional.ofNullable(find(className, name, type, parameters)));
	}

	private static @Nullable Object find(String className, String name, Class<?> type, Class<?>[] parameters) {
		ClassLoader loader = SpringInternal.class.getClassLoader();
		if (!ClassUtils.isPresent(className, loader)) {
			return null;
		}
		Class<?> owner = ClassUtils.resolveClassName(className, loader);
		try {
			if (name.endsWith("()")) {
				Method method = ReflectionUtils.findMethod(owner, name.replace("()", ""), parameters);
				return (method != null && type.isAssignableFrom(method.getReturnType()) && method.trySetAccessible())
						? method : null;
			}
			Field field = ReflectionUtils.findField(owner, name);
			return (field != null && type.isAssignableFrom(field.getType()) && field.trySetAccessible()) ? field : null;
		}
		catch (IllegalStateException ex) {
			Loggers.MEMBERSHIP.debug("{} needs a library that is absent: {}", className, String.valueOf(ex.getCause()));
			return null;
		}
	}

	/** Fails unless this version of Spring has it. */
	public void require() {
		resolve();
	}

	/** Returns whether this version of Spring has it, and warns once if it does not. */
	public boolean isPresentOrWarn() {
		boolean present = this.resolved.obtain().isPresent();
		if (!present && !this.warned.getAndSet(true)) {
			Loggers.MEMBERSHIP.warn("Using a safe substitute for a part of Spring: {}", describeAbsence());
		}
		return present;
	}

	/** Returns the value of the field, or calls the method. */
	public @Nullable Object get(Object target, Object... arguments) {
		Object member = resolve();
		return (member instanceof Field field) ? ReflectionUtils.getField(field, target)
				: ReflectionUtils.invokeMethod((Method) member, target, arguments);
	}

	private Object resolve() {
		return this.resolved.obtain().orElseThrow(() -> new IllegalStateException(describeAbsence()));
	}

	private String describeAbsence() {
		return this.feature + " needs " + this.member + ", which is missing in Spring Boot "
				+ SpringBootVersion.getVersion() + " with Spring Framework " + SpringVersion.getVersion()
				+ ". Update Cluster Boot, or return to your previous version of Spring.";
	}

	@Override
	public String toString() {
		return this.member;
	}

	/** Lets a native image find what its build has found. */
	static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			for (SpringInternal internal : values()) {
				Object found = internal.resolved.obtain().orElse(null);
				if (found instanceof Method method) {
					hints.reflection().registerMethod(method, ExecutableMode.INVOKE);
				}
				else if (found instanceof Field field) {
					hints.reflection().registerField(field);
				}
			}
		}

	}

}
