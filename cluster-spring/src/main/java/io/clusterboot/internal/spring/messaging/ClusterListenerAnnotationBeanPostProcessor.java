package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessageHandler;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.ClusterListener;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.EmbeddedValueResolverAware;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;
import org.springframework.validation.Validator;

/**
 * {@link BeanPostProcessor} that detects {@link ClusterListener @ClusterListener}
 * methods. It registers them as message handlers once all singletons exist, before this
 * node joins the cluster.
 */
public final class ClusterListenerAnnotationBeanPostProcessor
		implements BeanPostProcessor, SmartInitializingSingleton, EmbeddedValueResolverAware {

	private final ObjectProvider<Messenger> messenger;

	private final IntSupplier defaultConcurrency;

	private final ObjectProvider<Validator> validator;

	private final Map<String, List<DetectedListener>> listenersByName = new LinkedHashMap<>();

	/** The types without listeners, or whose beans are created too late. */
	private final Set<Class<?>> ignoredTypes = ConcurrentHashMap.newKeySet();

	private boolean registered;

	private StringValueResolver resolver = (value) -> value;

	public ClusterListenerAnnotationBeanPostProcessor(ObjectProvider<Messenger> messenger,
			IntSupplier defaultConcurrency, ObjectProvider<Validator> validator) {
		this.messenger = messenger;
		this.defaultConcurrency = defaultConcurrency;
		this.validator = validator;
	}

	@Override
	public void setEmbeddedValueResolver(StringValueResolver resolver) {
		this.resolver = resolver;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Class<?> type = AopUtils.getTargetClass(bean);
		// the listeners of a scoped bean are invoked through its proxy
		if (this.ignoredTypes.contains(type) || ScopedProxyUtils.isScopedTarget(beanName)) {
			return bean;
		}
		Map<Method, ClusterListener> methods = findListeners(type);
		if (methods.isEmpty()) {
			this.ignoredTypes.add(type);
		}
		else if (isRegistered()) {
			Loggers.MESSAGING.warn("The @ClusterListener methods of the bean '{}' receive no messages, as it was "
					+ "created after the start. Declare it as a singleton without @Lazy", beanName);
			this.ignoredTypes.add(type);
		}
		else {
			methods.forEach((method, listener) -> add(bean, method, listener));
		}
		return bean;
	}

	public static Map<Method, ClusterListener> findListeners(Class<?> type) {
		if (isFrameworkType(type) || !AnnotationUtils.isCandidateClass(type, ClusterListener.class)) {
			return Map.of();
		}
		return MethodIntrospector.selectMethods(type,
				(MethodIntrospector.MetadataLookup<ClusterListener>) (method) -> AnnotatedElementUtils
					.findMergedAnnotation(method, ClusterListener.class));
	}

	private synchronized boolean isRegistered() {
		return this.registered;
	}

	/**
	 * Excludes the beans of the framework, because searching all their methods is slow.
	 * As for event listeners, a {@link Component @Component} in a package of Spring is
	 * part of a sample application and not of the framework.
	 */
	private static boolean isFrameworkType(Class<?> type) {
		return type.getName().startsWith("org.springframework.")
				&& !AnnotatedElementUtils.isAnnotated(type, Component.class);
	}

	private synchronized void add(Object bean, Method method, ClusterListener listener) {
		Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
		this.listenersByName.computeIfAbsent(resolve(listener.value()), (name) -> new ArrayList<>())
			.add(new DetectedListener(new ListenerMethod(bean, invocable, this.validator),
					resolve(listener.concurrency())));
	}

	private String resolve(String text) {
		String resolved = this.resolver.resolveStringValue(text);
		return (resolved != null) ? resolved : "";
	}

	@Override
	public synchronized void afterSingletonsInstantiated() {
		this.registered = true;
		int concurrency = this.defaultConcurrency.getAsInt();
		Messenger target = this.messenger.getObject();
		this.listenersByName.forEach((name, listeners) -> target.handle(handler(name, listeners, concurrency)));
	}

	private static HandlerRegistration handler(String name, List<DetectedListener> listeners, int defaultConcurrency) {
		Map<String, ListenerMethod> byAlias = new LinkedHashMap<>();
		Map<String, Type> types = new LinkedHashMap<>();
		int concurrency = 1;
		for (DetectedListener listener : listeners) {
			for (Type type : listener.method.payloadTypes()) {
				String alias = MessageNames.of(type);
				ListenerMethod other = byAlias.put(alias, listener.method);
				if (other != null) {
					throw new IllegalStateException("Two @ClusterListener methods named '" + name
							+ "' have a payload of type '" + alias + "': " + other + " and " + listener.method);
				}
				types.put(alias, type);
			}
			concurrency = Math.max(concurrency, StringUtils.hasText(listener.concurrency)
					? Integer.parseInt(listener.concurrency) : defaultConcurrency);
		}
		MessageHandler handler = (message) -> {
			ListenerMethod method = byAlias.get(message.type());
			if (method == null) {
				throw new IllegalStateException("No @ClusterListener method for a payload of type " + message.type());
			}
			return method.handle(message);
		};
		return new HandlerRegistration(name, types, concurrency, false, handler);
	}

	private record DetectedListener(ListenerMethod method, String concurrency) {
	}

}
