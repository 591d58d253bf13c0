package io.clusterboot.internal.node;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.clusterboot.Capability;
import io.clusterboot.internal.Limits;

/**
 * The entry of the metadata in which a member announces its {@link Capability
 * capabilities}. Nodes of every build pass on metadata, whereas they drop fields that
 * they do not know.
 * <p>
 * The entry exists in the tables and on the wire only: applications neither read nor
 * write it. Their entries come first, as nodes of every build reject more than
 * {@link Limits#METADATA_BYTES}. A member without room for the entry counts as one of the
 * first release, which is safe.
 */
final class Announcement {

	private static final String KEY = "clusterboot.supports";

	private static final List<Capability> KNOWN = List.of(Capability.values());

	private static final String OWN = KNOWN.stream().map(Announcement::name).collect(Collectors.joining(","));

	private static final long BYTES = Limits.metadataBytes(Map.of(KEY, OWN));

	private Announcement() {
	}

	/**
	 * Returns the metadata that this node publishes: the entries of its application, and
	 * the announcement if there is room for it.
	 */
	static Map<String, String> addTo(Map<String, String> entries, Consumer<Output> output) {
		if (entries.containsKey(KEY)) {
			output.accept(new Output.Notice(Output.Severity.WARN, "reserved-metadata",
					"The metadata key " + KEY + " is reserved, so its value is ignored. Use another key"));
		}
		Map<String, String> metadata = new TreeMap<>(removeFrom(entries));
		long excess = Limits.metadataBytes(metadata) + BYTES - Limits.METADATA_BYTES;
		if (excess > 0) {
			output.accept(new Output.Notice(Output.Severity.WARN, "full-metadata",
					"The metadata of this node leaves no room to announce its capabilities. Other members treat it "
							+ "as a node of the first release. Shorten the metadata by " + excess + " bytes"));
		}
		else {
			metadata.put(KEY, OWN);
		}
		return metadata;
	}

	/** Returns the entries of the application in published metadata. */
	static Map<String, String> removeFrom(Map<String, String> metadata) {
		if (!metadata.containsKey(KEY)) {
			return metadata;
		}
		SortedMap<String, String> entries = new TreeMap<>(metadata);
		entries.remove(KEY);
		return entries.isEmpty() ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(entries);
	}

	/** Returns the capabilities in published metadata that this build knows. */
	static Set<Capability> read(Map<String, String> metadata) {
		List<String> names = List.of(metadata.getOrDefault(KEY, "").split(","));
		Set<Capability> capabilities = EnumSet.allOf(Capability.class);
		capabilities.removeIf((capability) -> !names.contains(name(capability)));
		return Collections.unmodifiableSet(capabilities);
	}

	private static String name(Capability capability) {
		return capability.name().toLowerCase(Locale.ROOT);
	}

}
