package io.clusterboot.internal.spring.events;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.spring.messaging.PayloadHints;
import io.clusterboot.spring.ClusterWide;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;

/**
 * {@link BeanFactoryInitializationAotProcessor} that lets a native image find and convert
 * {@link ClusterWide @ClusterWide} events. The image gets their class files as resources,
 * so that the search of the packages finds the same types as on a JVM.
 */
public record ClusterWideAotProcessor(ApplicationContext context,
		List<String> packages) implements BeanFactoryInitializationAotProcessor {

	@Override
	public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory beans) {
		List<ListenerSignature> signatures = new ArrayList<>(ListenerSignature.ofBeans(beans, this.packages));
		signatures.addAll(ListenerSignature.ofMethods(beans));
		List<Class<?>> types = new EventTypeFinder(this.context, this.packages).find(signatures);
		return (generationContext, code) -> {
			RuntimeHints hints = generationContext.getRuntimeHints();
			types.forEach(new PayloadHints(hints.reflection())::register);
			types.forEach((type) -> registerClassFiles(type, hints));
		};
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
