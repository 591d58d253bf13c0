package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.function.Supplier;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * A bean with listeners or a service. It is either one instance, or a name whose scope is
 * asked for the current instance for each message.
 *
 * @param bean supplies the bean as other beans see it, which may be a scoped proxy
 * @param target supplies the instance behind a scoped proxy, or else the bean
 */
record MessageReceiver(Supplier<Object> bean, Supplier<Object> target) {

	/**
	 * The scopes of Spring MVC, WebSocket and Spring Batch that need their own threads.
	 */
	private static final Set<String> INACTIVE_SCOPES = Set.of("request", "session", "websocket", "job", "step");

	static MessageReceiver of(Object instance) {
		return new MessageReceiver(() -> instance, () -> instance);
	}

	/**
	 * Refers to a bean without creating it.
	 * @throws IllegalStateException if its scope cannot be active for a message
	 */
	static MessageReceiver of(String name, ConfigurableListableBeanFactory beans) {
		String target = targetName(name, beans);
		BeanDefinition definition = beans.getMergedBeanDefinition(target);
		String scope = definition.getScope();
		if (scope != null && INACTIVE_SCOPES.contains(scope)) {
			throw new IllegalStateException("The bean '" + name + "' receives messages of the cluster, but its scope '"
					+ scope + "' is not active while a message is handled. Move its @ClusterListener methods "
					+ "or its @ClusterExchange interface to a singleton");
		}
		if (scope != null && !definition.isSingleton() && !definition.isPrototype()
				&& beans.getRegisteredScope(scope) == null) {
			throw new IllegalStateException("The bean '" + name + "' receives messages of the cluster, but its scope '"
					+ scope + "' is not registered. Register the scope, or declare the bean as a singleton");
		}
		return new MessageReceiver(() -> beans.getBean(name), () -> beans.getBean(target));
	}

	/**
	 * Returns whether an instance of a bean remains valid: it is a singleton or a
	 * prototype, and has no scoped proxy in front of it.
	 */
	static boolean keepsInstance(String name, ConfigurableListableBeanFactory beans) {
		if (!beans.containsBeanDefinition(name)) {
			return true;
		}
		BeanDefinition definition = beans.getMergedBeanDefinition(name);
		return targetName(name, beans).equals(name) && (definition.isSingleton() || definition.isPrototype());
	}

	/** Returns the name of the bean behind a scoped proxy, or else the name itself. */
	static String targetName(String name, ConfigurableListableBeanFactory beans) {
		String target = ScopedProxyUtils.getTargetBeanName(name);
		return beans.containsBeanDefinition(target) ? target : name;
	}

	/**
	 * Binds a method to the current instance. A scoped proxy is used if it passes the
	 * method on, as that of a refresh scope keeps the instance until the method returns.
	 */
	Invocation bind(Method method) {
		Object instance = this.bean.get();
		if (!method.getDeclaringClass().isInstance(instance) || !isOverridable(method, instance)) {
			instance = this.target.get();
		}
		Method invocable = AopUtils.selectInvocableMethod(method, instance.getClass());
		ReflectionUtils.makeAccessible(invocable);
		return Invocation.of(invocable, instance);
	}

	private static boolean isOverridable(Method method, Object proxy) {
		int modifiers = method.getModifiers();
		return !Modifier.isFinal(modifiers) && !Modifier.isPrivate(modifiers)
				&& (Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers)
						|| method.getDeclaringClass().getPackageName().equals(proxy.getClass().getPackageName()));
	}

}
