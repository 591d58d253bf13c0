package io.clusterboot.internal.spring.entities;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;

import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.OnOneMember;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/**
 * The annotations and interfaces through which a framework would call an entity without
 * its mailbox, or create an instance without an id. They are names, as most of their
 * libraries are optional.
 */
final class MailboxBypasses {

	private static final String MOVE = "Move that to another bean, which calls the entity through ClusterEntities";

	/** They also count as meta-annotations: listeners of brokers are message mappings. */
	private static final Set<String> ANNOTATIONS = Set.of(ClusterExchange.class.getName(),
			ClusterListener.class.getName(), OnOneMember.class.getName(), "jakarta.ejb.Asynchronous",
			"jakarta.enterprise.concurrent.Asynchronous", "jakarta.websocket.server.ServerEndpoint",
			"jakarta.ws.rs.Path", "org.aspectj.lang.annotation.Aspect",
			"org.springframework.boot.actuate.endpoint.annotation.Endpoint",
			"org.springframework.context.annotation.Bean", "org.springframework.context.event.EventListener",
			"org.springframework.integration.annotation.Aggregator",
			"org.springframework.integration.annotation.Filter",
			"org.springframework.integration.annotation.InboundChannelAdapter",
			"org.springframework.integration.annotation.Router",
			"org.springframework.integration.annotation.ServiceActivator",
			"org.springframework.integration.annotation.Splitter",
			"org.springframework.integration.annotation.Transformer",
			"org.springframework.jmx.export.annotation.ManagedResource",
			"org.springframework.messaging.handler.annotation.MessageMapping",
			"org.springframework.scheduling.annotation.Async", "org.springframework.stereotype.Controller",
			"org.springframework.web.bind.annotation.ControllerAdvice",
			"org.springframework.web.bind.annotation.RequestMapping");

	private static final Set<String> INTERFACES = Set.of("io.grpc.BindableService",
			"io.micrometer.core.instrument.binder.MeterBinder", "jakarta.servlet.Filter", "jakarta.servlet.Servlet",
			"org.springframework.beans.factory.FactoryBean",
			"org.springframework.beans.factory.SmartInitializingSingleton",
			"org.springframework.beans.factory.config.BeanFactoryPostProcessor",
			"org.springframework.beans.factory.config.BeanPostProcessor", "org.springframework.boot.ApplicationRunner",
			"org.springframework.boot.CommandLineRunner",
			"org.springframework.boot.health.contributor.HealthContributor",
			"org.springframework.boot.health.contributor.ReactiveHealthContributor",
			"org.springframework.context.ApplicationListener", "org.springframework.context.Lifecycle",
			"org.springframework.scheduling.annotation.SchedulingConfigurer");

	private MailboxBypasses() {
	}

	/**
	 * Checks a class or an interface, with all that it inherits.
	 * @param alwaysOn whether its host runs its scheduled methods
	 * @throws InvalidEntityException if it has a bypass
	 */
	static void check(Class<?> entity, boolean alwaysOn) {
		checkInterfaces(entity, entity);
		checkAnnotations(entity, alwaysOn);
	}

	/** Returns those of a type and of its methods, with all that they inherit. */
	static Stream<MergedAnnotation<?>> annotationsOf(Class<?> entity) {
		return Stream
			.<AnnotatedElement>concat(Stream.of(entity), Stream.of(ReflectionUtils.getAllDeclaredMethods(entity)))
			.flatMap((element) -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).stream());
	}

	private static void checkInterfaces(Class<?> entity, Class<?> type) {
		if (INTERFACES.contains(type.getName())) {
			throw new InvalidEntityException(entity,
					"implements " + type.getSimpleName() + ", which would bypass its mailbox", MOVE);
		}
		Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
			.forEach((parent) -> checkInterfaces(entity, parent));
	}

	private static void checkAnnotations(Class<?> entity, boolean alwaysOn) {
		annotationsOf(entity).forEach((annotation) -> {
			String place = (annotation.getSource() instanceof Method method) ? " on " + method.getName() + "()" : "";
			boolean scheduled = Scheduled.class.equals(annotation.getType())
					|| Schedules.class.equals(annotation.getType());
			if (scheduled ? !alwaysOn : ANNOTATIONS.contains(annotation.getType().getName())) {
				throw new InvalidEntityException(entity, "has @" + annotation.getRoot()
					.getType()
					.getSimpleName() + place + ", which would bypass its mailbox", scheduled
							? "Use EntityContext.schedule, or let a job call the entity through ClusterEntities. The class of an entity with 'ids' may have @Scheduled"
							: MOVE);
			}
		});
	}

}
