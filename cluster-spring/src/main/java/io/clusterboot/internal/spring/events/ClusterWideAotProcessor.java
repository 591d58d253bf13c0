package io.clusterboot.internal.spring.events;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.messaging.PayloadHints;
import io.clusterboot.spring.ClusterWide;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/**
 * {@link BeanFactoryInitializationAotProcessor} that lets a native image find and convert
 * {@link ClusterWide @ClusterWide} events. The image gets their class files as resources,
 * so that the search of the packages finds the same types as on a JVM.
 */
public final class ClusterWideAotProcessor implements BeanFactoryInitializationAotProcessor {

	private final ApplicationContext context;

	private final List<String> packages;

	public ClusterWideAotProcessor(ApplicationContext context, List<String> packages) {
		this.context = context;
		this.packages = packages;
	}

	@Override
	public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory beans) {
		List<Class<?>> types = new EventTypeFinder(this.context, this.packages).find(findSignatures(beans));
		return (generationContext, code) -> {
			RuntimeHints hints = generationContext.getRuntimeHints();
			for (SpringMethod method : SpringMethod.values()) {
				hints.reflection().registerMethod(method.method(), ExecutableMode.INVOKE);
			}
			types.forEach(new PayloadHints(hints.reflection())::register);
			types.forEach((type) -> registerClassFiles(type, hints));
		};
	}

	private List<ListenerSignature> findSignatures(ConfigurableListableBeanFactory beans) {
		List<ListenerSignature> signatures = new ArrayList<>(ListenerSignature.ofBeans(beans, this.packages));
		for (String name : beans.getBeanDefinitionNames()) {
			Class<?> type = beans.getType(name, false);
			if (type != null && AnnotationUtils.isCandidateClass(type, EventListener.class)) {
				addSignatures(type, signatures);
			}
		}
		return signatures;
	}

	private static void addSignatures(Class<?> bean, List<ListenerSignature> signatures) {
		try {
			ReflectionUtils.doWithMethods(bean, (method) -> signatures.addAll(ListenerSignature.of(method)),
					ReflectionUtils.USER_DECLARED_METHODS);
		}
		catch (IllegalStateException ex) {
			// A method names a missing class. Spring finds no listeners in such a bean.
			Loggers.MESSAGING.debug("Skipped {} in the search for listeners", bean.getName(), ex);
		}
	}

	/** The annotation may be on a supertype. */
	private static void registerClassFiles(@Nullable Class<?> type, RuntimeHints hints) {
		if (type != null && EventTypeFinder.isClusterWide(type)) {
			hints.reflection().registerType(type);
			hints.resources().registerType(type);
			registerClassFiles(type.getSuperclass(), hints);
			for (Class<?> implemented : type.getInterfaces()) {
				registerClassFiles(implemented, hints);
			}
		}
	}

}
