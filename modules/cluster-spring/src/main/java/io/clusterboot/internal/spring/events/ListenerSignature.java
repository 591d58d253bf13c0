package io.clusterboot.internal.spring.events;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.logging.Loggers;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * A type of events that a listener declares.
 *
 * @param listener the name of the listener, for the log
 * @param type the class of the payload, if the event has one
 * @param needsTransaction whether the listener skips events outside of transactions
 */
record ListenerSignature(String listener, Class<?> type, boolean needsTransaction) {

	/** Returns the signatures in a context whose singletons exist. It creates no bean. */
	static List<ListenerSignature> in(AbstractApplicationContext context, List<String> packages) {
		List<ListenerSignature> signatures = new ArrayList<>(ofBeans(context.getBeanFactory(), packages));
		List<ApplicationListenerMethodAdapter> adapters = new ArrayList<>();
		for (ApplicationListener<?> listener : List.copyOf(context.getApplicationListeners())) {
			if (listener instanceof ApplicationListenerMethodAdapter adapter) {
				adapters.add(adapter);
			}
			else {
				Class<?> type = AopProxyUtils.ultimateTargetClass(listener);
				signatures.addAll(ofClass(type, ResolvableType.forClass(type), packages));
			}
		}
		try {
			adapters.forEach((adapter) -> signatures.addAll(of(adapter.getTargetMethod())));
		}
		catch (IncompatibleClassChangeError ex) {
			// The method is not public in early patches of Spring Framework 7.0.
			signatures.addAll(ofMethods(context.getBeanFactory()));
		}
		return signatures;
	}

	/** Returns the signatures of the beans that implement the listener interface. */
	static List<ListenerSignature> ofBeans(ConfigurableListableBeanFactory beans, List<String> packages) {
		List<ListenerSignature> signatures = new ArrayList<>();
		for (String name : beans.getBeanNamesForType(ApplicationListener.class, true, false)) {
			if (beans.containsBeanDefinition(name)) {
				ResolvableType type = beans.getMergedBeanDefinition(name).getResolvableType();
				signatures.addAll(ofClass(type.toClass(), type, packages));
			}
		}
		return signatures;
	}

	/**
	 * Many listeners of frameworks declare all events, and select a few at runtime. Such
	 * a declaration counts only for a class of the application, and for
	 * {@link ApplicationListener#forPayload}.
	 */
	private static List<ListenerSignature> ofClass(Class<?> listener, ResolvableType declaration,
			List<String> packages) {
		String name = listener.getName();
		Class<?> type = payloadOf(declaration.as(ApplicationListener.class).getGeneric());
		boolean counts = type != Object.class || name.startsWith(ApplicationListener.class.getName() + "$")
				|| packages.stream().anyMatch((prefix) -> name.startsWith(prefix + "."));
		return counts ? List.of(new ListenerSignature(name, type, false)) : List.of();
	}

	/** Returns the signatures of the methods of all beans, found as Spring finds them. */
	static List<ListenerSignature> ofMethods(ConfigurableListableBeanFactory beans) {
		List<ListenerSignature> signatures = new ArrayList<>();
		for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
			try {
				Class<?> type = AutoProxyUtils.determineTargetClass(beans, name);
				if (type != null && AnnotationUtils.isCandidateClass(type, EventListener.class)) {
					MethodFilter listens = (method) -> AnnotatedElementUtils.hasAnnotation(method, EventListener.class);
					MethodIntrospector.selectMethods(type, listens).forEach((method) -> signatures.addAll(of(method)));
				}
			}
			catch (RuntimeException | LinkageError ex) {
				// It names a missing class. Spring finds no listeners in such a bean.
				Loggers.MESSAGING.debug("Skipped the bean '{}' in the search for listeners", name, ex);
			}
		}
		return signatures;
	}

	/** Returns the signatures of a method, which are none if it is not a listener. */
	private static List<ListenerSignature> of(Method method) {
		EventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		if (annotation == null) {
			return List.of();
		}
		// The second parameter of a suspending function is its continuation.
		Stream<ResolvableType> types = (annotation.classes().length > 0)
				? Stream.of(annotation.classes()).map(ResolvableType::forClass)
				: Stream.of(method.getGenericParameterTypes()).limit(1).map(ResolvableType::forType);
		String name = method.getDeclaringClass().getName() + "." + method.getName();
		return types.map((type) -> new ListenerSignature(name, payloadOf(type), !annotation.defaultExecution()))
			.toList();
	}

	private static Class<?> payloadOf(ResolvableType event) {
		Class<?> type = event.toClass();
		if (type == PayloadApplicationEvent.class) {
			return event.getGeneric().toClass();
		}
		return type.isAssignableFrom(ApplicationEvent.class) ? Object.class : type;
	}

	/**
	 * Returns whether it is meant for subtypes, of which this member may not know all.
	 */
	boolean awaitsUnnamedTypes() {
		return this.type == Object.class || (EventTypeFinder.isOpen(this.type)
				&& Modifier.isAbstract(this.type.getModifiers()) && !ApplicationEvent.class.isAssignableFrom(this.type)
				&& !ClusterEvent.class.isAssignableFrom(this.type));
	}

	boolean accepts(Class<?> event) {
		return this.type.isAssignableFrom(event);
	}

}
