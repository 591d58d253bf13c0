package io.clusterboot.internal.spring.events;

import java.lang.reflect.Method;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * The protected methods of Spring that events need. Spring or the application creates
 * their objects, so a subclass cannot expose them.
 */
@SuppressWarnings("ImmutableEnumChecker") // a method is only made accessible
enum SpringMethod {

	/** Not public in all supported versions. */
	TARGET_METHOD(ApplicationListenerMethodAdapter.class, "getTargetMethod"),

	TASK_EXECUTOR(SimpleApplicationEventMulticaster.class, "getTaskExecutor"),

	ERROR_HANDLER(SimpleApplicationEventMulticaster.class, "getErrorHandler"),

	LISTENERS(AbstractApplicationEventMulticaster.class, "getApplicationListeners", ApplicationEvent.class,
			ResolvableType.class),

	INVOKE_LISTENER(SimpleApplicationEventMulticaster.class, "invokeListener", ApplicationListener.class,
			ApplicationEvent.class);

	private final Method method;

	SpringMethod(Class<?> type, String name, Class<?>... parameters) {
		this.method = Objects.requireNonNull(ReflectionUtils.findMethod(type, name, parameters), name);
		ReflectionUtils.makeAccessible(this.method);
	}

	Method method() {
		return this.method;
	}

	/** Calls the method, which returns a value. */
	Object invoke(Object target, Object... arguments) {
		return Objects.requireNonNull(invokeNullable(target, arguments));
	}

	@Nullable Object invokeNullable(Object target, Object... arguments) {
		return ReflectionUtils.invokeMethod(this.method, target, arguments);
	}

}
