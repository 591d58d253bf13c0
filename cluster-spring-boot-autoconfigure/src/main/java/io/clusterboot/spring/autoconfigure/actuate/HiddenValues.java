package io.clusterboot.spring.autoconfigure.actuate;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.clusterboot.internal.MetadataRoom;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.health.HarmlessTexts;
import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.internal.spring.endpoint.Lookup;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor.MemberDescriptor;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor.ProblemDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.ReflectionUtils;

/**
 * Copies an answer for a reader that may not see the values of the application. Each text
 * is hidden unless its field is {@link Harmless}, so a new field discloses nothing.
 * Numbers, flags, constants and times remain. {@link ShowValuesAdvisor} calls this for
 * the web and JMX, and {@link ManagementService} for the cluster port.
 */
final class HiddenValues {

	/** Replaces a text. The dashboard and {@code clusterctl} recognize it. */
	static final String HIDDEN = SanitizableData.SANITIZED_VALUE + " (see management.endpoint.cluster.show-values)";

	private static final Set<String> PORTS = Set.of(ServerKind.HTTP.portKey(), ServerKind.SECURE_KEY,
			ServerKind.GRPC.portKey(), ServerKind.MANAGEMENT.portKey(), ServerKind.MANAGEMENT_SCHEME_KEY);

	private HiddenValues() {
	}

	/** Returns the copy. A value of an unknown type is left out. */
	static @Nullable Object in(@Nullable Object value) {
		if (value instanceof String) {
			return HIDDEN;
		}
		if (value instanceof Lookup) {
			// even its state would confirm a name that the reader has guessed
			return new Lookup(false, HIDDEN, List.of());
		}
		if (value instanceof Record record) {
			return copy(record);
		}
		if (value instanceof List<?> list) {
			return list.stream().map(HiddenValues::in).toList();
		}
		if (value instanceof WebEndpointResponse<?> response) {
			return new WebEndpointResponse<>(in(response.getBody()), response.getStatus(), response.getContentType());
		}
		return (value instanceof Number || value instanceof Boolean || value instanceof Enum
				|| value instanceof Instant) ? value : null;
	}

	private static Object copy(Record record) {
		RecordComponent[] fields = record.getClass().getRecordComponents();
		Map<String, ?> parts = harmlessParts(record);
		@Nullable Object[] values = new Object[fields.length];
		try {
			for (int i = 0; i < fields.length; i++) {
				Method accessor = fields[i].getAccessor();
				ReflectionUtils.makeAccessible(accessor);
				Object value = accessor.invoke(record);
				values[i] = fields[i].isAnnotationPresent(Harmless.class) ? value
						: parts.containsKey(fields[i].getName()) ? parts.get(fields[i].getName()) : in(value);
			}
			Constructor<?> constructor = ReflectionUtils.accessibleConstructor(record.getClass(),
					Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
			return constructor.newInstance(values);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Cannot hide the values in " + record.getClass().getName(), ex);
		}
	}

	/** Returns what remains of the fields that are harmless only in part, by name. */
	private static Map<String, ?> harmlessParts(Record record) {
		if (record instanceof ClusterDescriptor cluster) {
			return Map.of("blockedBy",
					HarmlessTexts.blockedBy(cluster.clusterId() != null, cluster.blockedBy(), HIDDEN));
		}
		if (record instanceof MemberDescriptor member) {
			Map<String, String> metadata = new TreeMap<>(member.metadata());
			metadata.replaceAll((key, value) -> (key.startsWith(MetadataRoom.RESERVED_PREFIX) || PORTS.contains(key))
					? value : HIDDEN);
			return Map.of("metadata", metadata);
		}
		if (record instanceof ProblemDescriptor problem && HarmlessTexts.includeProblem(problem.type())) {
			return Map.of("message", problem.message());
		}
		if (record instanceof JobDescriptor.Run run && run.detail() != null && run.hasHarmlessDetail()) {
			return Map.of("detail", run.detail());
		}
		if (record instanceof HistoryDescriptor.Entry entry) {
			return Map.of("message", HistoryDescriptor.harmlessMessage(entry.type(), entry.message()));
		}
		return (record instanceof ExplanationDescriptor why) ? Map.of("answer", why.harmlessAnswer()) : Map.of();
	}

}
