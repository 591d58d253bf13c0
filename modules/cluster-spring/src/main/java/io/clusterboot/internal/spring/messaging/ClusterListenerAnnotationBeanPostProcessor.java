package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessageHandler;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.routing.WorkerPool;
import io.clusterboot.spring.ClusterListener;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.context.EmbeddedValueResolverAware;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;
import org.springframework.validation.Validator;

/**
 * {@link BeanPostProcessor} that detects {@link ClusterListener @ClusterListener}
 * methods. It registers them as message handlers once all singletons exist, before this
 * node joins the cluster. It finds them on the instances that the start creates, and
 * those of other beans on the types that their definitions declare.
 */
public final class ClusterListenerAnnotationBeanPostProcessor implements BeanPostProcessor, SmartInitializingSingleton,
		LazyInitializationExcludeFilter, BeanFactoryAware, EmbeddedValueResolverAware {

	private final ToIntFunction<BeanFactory> defaultConcurrency;

	private final ObjectProvider<Validator> validator;

	private @Nullable ConfigurableListableBeanFactory beans;

	private final Map<String, List<DetectedListener>> listenersByName = new LinkedHashMap<>();

	private final Set<Class<?>> typesWithoutListeners = ConcurrentHashMap.newKeySet();

	/** The beans whose listeners were detected, or reported as being too late. */
	private final Set<String> knownBeans = ConcurrentHashMap.newKeySet();

	private boolean registered;

	private StringValueResolver resolver = (value) -> value;

	public ClusterListenerAnnotationBeanPostProcessor(ToIntFunction<BeanFactory> defaultConcurrency,
			ObjectProvider<Validator> validator) {
		this.validator = validator;
		this.defaultConcurrency = defaultConcurrency;
	}

	@Override
	public void setBeanFactory(BeanFactory beans) {
		this.beans = (ConfigurableListableBeanFactory) beans;
	}

	private ConfigurableListableBeanFactory beans() {
		return Objects.requireNonNull(this.beans);
	}

	/** Messages can arrive before anything else uses the bean of a listener. */
	@Override
	public boolean isExcluded(String name, BeanDefinition definition, Class<?> type) {
		return type == WorkerPool.class || !listenersOf(type).isEmpty();
	}

	@Override
	public void setEmbeddedValueResolver(StringValueResolver resolver) {
		this.resolver = resolver;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Class<?> type = AopUtils.getTargetClass(bean);
		String name = ScopedProxyUtils.isScopedTarget(beanName) ? ScopedProxyUtils.getOriginalBeanName(beanName)
				: beanName;
		if (isRegistered()) {
			if (!this.knownBeans.contains(name) && !listenersOf(type).isEmpty() && this.knownBeans.add(name)) {
				Loggers.MESSAGING.warn(
						"The @ClusterListener methods of the bean '{}' receive no messages, as they were "
								+ "not known at the start. Declare its class as the return type of its @Bean method",
						name);
			}
			return bean;
		}
		Map<Method, ClusterListener> listeners = listenersOf(type);
		if (listeners.isEmpty()) {
			return bean;
		}
		if (MessageReceiver.keepsInstance(name, beans())) {
			this.knownBeans.add(name);
			listeners.forEach((method, listener) -> add(MessageReceiver.of(bean),
					AopUtils.selectInvocableMethod(method, bean.getClass()), genericType(name, type), listener));
		}
		else {
			addByName(name, type);
		}
		return bean;
	}

	private Map<Method, ClusterListener> listenersOf(Class<?> type) {
		if (this.typesWithoutListeners.contains(type)) {
			return Map.of();
		}
		Map<Method, ClusterListener> listeners = findListeners(type);
		if (listeners.isEmpty()) {
			this.typesWithoutListeners.add(type);
		}
		return listeners;
	}

	/** Adds the listeners of a bean that is looked up for each message. */
	private void addByName(String name, Class<?> type) {
		Map<Method, ClusterListener> listeners = listenersOf(type);
		if (!listeners.isEmpty() && this.knownBeans.add(name)) {
			MessageReceiver receiver = MessageReceiver.of(name, beans());
			listeners.forEach((method, listener) -> add(receiver, method, genericType(name, type), listener));
		}
	}

	/** Only the definition of a bean knows the arguments of its own generic class. */
	private Type genericType(String name, Class<?> type) {
		if (type.getTypeParameters().length == 0 || !beans().containsBeanDefinition(name)) {
			return type;
		}
		ResolvableType declared = beans().getMergedBeanDefinition(MessageReceiver.targetName(name, beans()))
			.getResolvableType();
		return (declared.toClass() == type) ? declared.getType() : type;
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

	private synchronized void add(MessageReceiver bean, Method method, Type beanType, ClusterListener listener) {
		this.listenersByName.computeIfAbsent(resolve(listener.value()), (name) -> new ArrayList<>())
			.add(new DetectedListener(new ListenerMethod(bean, method, beanType, this.validator),
					resolve(listener.concurrency())));
	}

	private String resolve(String text) {
		String resolved = this.resolver.resolveStringValue(text);
		return (resolved != null) ? resolved : "";
	}

	@Override
	public synchronized void afterSingletonsInstantiated() {
		for (String name : beans().getBeanDefinitionNames()) {
			Class<?> type = isCreatedOnDemand(name) ? declaredTypeWithListeners(name) : null;
			if (type != null) {
				addByName(name, type);
			}
		}
		this.registered = true;
		int concurrency = this.defaultConcurrency.applyAsInt(beans());
		Messenger target = beans().getBean(Messenger.class);
		this.listenersByName.forEach((name, listeners) -> target.handle(handler(name, listeners, concurrency)));
	}

	/** A bean that is never created may refer to classes that are missing. */
	private @Nullable Class<?> declaredTypeWithListeners(String name) {
		try {
			Class<?> declared = beans().getType(MessageReceiver.targetName(name, beans()), false);
			Class<?> type = (declared != null) ? ClassUtils.getUserClass(declared) : null;
			return (type != null && !listenersOf(type).isEmpty()) ? type : null;
		}
		catch (RuntimeException | LinkageError ex) {
			Loggers.MESSAGING.debug("Could not search the bean '{}' for @ClusterListener methods", name, ex);
			return null;
		}
	}

	/** A {@code FactoryBean} creates its product when that is first used. */
	private boolean isCreatedOnDemand(String name) {
		return !ScopedProxyUtils.isScopedTarget(name) && !beans().getBeanDefinition(name).isAbstract()
				&& (!beans().containsSingleton(name) || beans().isFactoryBean(name));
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
		addKindsOfCollection(byAlias);
		addKindsOfCollection(types);
		MessageHandler handler = (message) -> {
			ListenerMethod method = byAlias.get(message.type());
			if (method == null) {
				throw new IllegalStateException("No @ClusterListener method for a payload of type " + message.type());
			}
			return method.handle(message);
		};
		return new HandlerRegistration(name, types, concurrency, false, handler);
	}

	/** A collection is sent as a list or a set. A method for one of these comes first. */
	private static <T> void addKindsOfCollection(Map<String, T> byAlias) {
		T collection = byAlias.get(MessageNames.of(Collection.class));
		if (collection != null) {
			byAlias.putIfAbsent(MessageNames.of(List.class), collection);
			byAlias.putIfAbsent(MessageNames.of(Set.class), collection);
		}
	}

	private record DetectedListener(ListenerMethod method, String concurrency) {
	}

}
