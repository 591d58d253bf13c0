package io.clusterboot.internal.spring.ownership;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.clusterboot.spring.OnOneMember;

import org.springframework.util.StringUtils;

/**
 * Refuses each {@link OnOneMember @OnOneMember} without a name. The start fails once for
 * all of them, and suggests their places as names. Thread-safe.
 */
final class MissingNames {

	private final Set<String> places = new TreeSet<>();

	private boolean started;

	/** Fails at once for a bean that is created after the start. */
	synchronized void check(OnOneMember annotation, String place) {
		if (StringUtils.hasText(annotation.value())) {
			return;
		}
		if (this.started) {
			throw refusal(Set.of(place));
		}
		this.places.add(place);
	}

	/** All annotations of the start have been checked. */
	synchronized void verify() {
		this.started = true;
		if (!this.places.isEmpty()) {
			throw refusal(this.places);
		}
	}

	private static UnguardedAnnotationException refusal(Set<String> places) {
		String annotations = places.stream()
			.map((place) -> "@OnOneMember(\"" + place + "\")")
			.collect(Collectors.joining(", "));
		return new UnguardedAnnotationException(String.join(", ", places),
				"has no name. After a renaming of its code, old and new members would both do the work",
				"Write " + annotations + ", with value = before the name if there are other attributes"
						+ (annotations.contains("$") ? ", and in Kotlin with \\$ for $" : "")
						+ ". Any other name will do, but do not change it later. "
						+ "Beans that inherit one annotation need one each");
	}

}
