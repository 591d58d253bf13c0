package io.clusterboot.internal.spring.report;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.stereotype.Controller;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the handlers of Spring MVC and WebFlux that return Server-Sent Events. They are
 * hints, as a signature does not show where the events come from.
 */
public final class EventStreamCheck implements ReplicaCheck {

	private static final String MAPPING = "org.springframework.web.bind.annotation.RequestMapping";

	private static final List<String> TYPES = List.of("org.springframework.http.codec.ServerSentEvent",
			"org.springframework.web.servlet.mvc.method.annotation.SseEmitter");

	private static final int MAX_NESTING = 4;

	@Override
	public List<LocalItem> find(Inspection application) {
		return application.once(this,
				() -> application.types()
					.filter((type) -> !Inspection.isOfSpring(type) && annotationsOf(type).isPresent(Controller.class))
					.flatMap((type) -> Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type))
						.filter((method) -> streams(type, method))
						.map((method) -> new LocalItem("sse:" + type.getName() + "." + method.getName(),
								"A Server-Sent Event reaches only the browsers of the member that sends it.",
								"Publish a `@ClusterWide` event, and send in its listener, as in the guide "
										+ "\"Server-Sent Events on any member\". A handler is right if it does so, "
										+ "reads a shared source, or only answers its own request",
								true)))
					.toList());
	}

	private static boolean streams(Class<?> controller, Method method) {
		MergedAnnotation<?> mapping = annotationsOf(method).get(MAPPING);
		if (!mapping.isPresent()) {
			return false;
		}
		// The media types of a method replace those of its class
		MergedAnnotation<?> producing = (mapping.getStringArray("produces").length > 0) ? mapping
				: annotationsOf(controller).get(MAPPING);
		return returnsEvents(ResolvableType.forMethodReturnType(method, controller))
				|| (producing.isPresent() && Stream.of(producing.getStringArray("produces"))
					.anyMatch((type) -> type.startsWith("text/event-stream")));
	}

	/**
	 * The type may be wrapped, as in {@code ResponseEntity<Flux<ServerSentEvent<?>>>}.
	 */
	private static boolean returnsEvents(ResolvableType returned) {
		return Stream.iterate(returned, (type) -> type.getGeneric(0))
			.limit(MAX_NESTING)
			.anyMatch((type) -> TYPES.stream().anyMatch((name) -> Inspection.isA(type.toClass(), name)));
	}

	private static MergedAnnotations annotationsOf(AnnotatedElement element) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
	}

}
