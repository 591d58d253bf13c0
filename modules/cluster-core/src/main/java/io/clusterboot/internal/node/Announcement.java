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
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.Capability;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.MetadataRoom;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The entry of the metadata in which a member announces its {@link Capability
 * capabilities}, its flags, its timeout factor, its IP addresses and the digest of its
 * offers. Nodes pass on metadata whole, whereas they drop fields that they do not know.
 * <p>
 * The entry exists in the tables and on the wire only: applications neither read nor
 * write it. {@link MetadataRoom} keeps room for its longest value.
 */
final class Announcement {

	private static final String KEY = "clusterboot.supports";

	private static final String CAPABILITIES = Stream.of(Capability.values())
		.map(Announcement::name)
		.collect(Collectors.joining(","));

	/** What precedes a timeout factor above 1. */
	private static final String FACTOR = ",*";

	/** What precedes each IP address. They follow the flags. */
	private static final String ADDRESS = ",@";

	/** What precedes the digest of the offers, which comes last. */
	private static final String OFFERS = ",#";

	private Announcement() {
	}

	/**
	 * Returns the metadata that this node publishes: the entries of its application, and
	 * the announcement.
	 */
	static Map<String, String> addTo(Map<String, String> entries, Set<Flag> flags, int timeoutFactor,
			List<String> ipAddresses, Consumer<Output> output) {
		if (entries.containsKey(KEY)) {
			output.accept(new Output.Notice(Output.Severity.WARN, "reserved-metadata",
					"The metadata key " + KEY + " is reserved, so its value is ignored. Use another key"));
		}
		Map<String, String> metadata = new TreeMap<>(entries);
		metadata.put(KEY, text(flags) + text(timeoutFactor) + text(ipAddresses));
		return metadata;
	}

	/** Returns published metadata with other flags. */
	static Map<String, String> withFlags(Map<String, String> metadata, Set<Flag> flags) {
		Map<String, String> changed = new TreeMap<>(metadata);
		changed.replace(KEY, text(flags) + text(timeoutFactor(metadata)) + text(ipAddresses(metadata)));
		return changed;
	}

	/** Returns published metadata with the digest of the offers. */
	static Map<String, String> withOffers(Map<String, String> metadata, @Nullable String digest) {
		String value = metadata.get(KEY);
		if (value == null || digest == null) {
			return metadata;
		}
		int former = value.indexOf(OFFERS);
		Map<String, String> changed = new TreeMap<>(metadata);
		changed.put(KEY, ((former < 0) ? value : value.substring(0, former)) + OFFERS + digest);
		return changed;
	}

	/** Returns the digest of the offers in published metadata; null if it has none. */
	static @Nullable String offers(Map<String, String> metadata) {
		String value = metadata.getOrDefault(KEY, "");
		int start = value.indexOf(OFFERS);
		int end = value.indexOf(',', start + 1);
		return (start < 0) ? null : value.substring(start + OFFERS.length(), (end < 0) ? value.length() : end);
	}

	private static String text(Set<Flag> flags) {
		return CAPABILITIES + flags.stream().map((flag) -> flag.text).collect(Collectors.joining());
	}

	private static String text(List<String> ipAddresses) {
		return ipAddresses.stream().map((address) -> ADDRESS + address).collect(Collectors.joining());
	}

	private static String text(int timeoutFactor) {
		return (timeoutFactor > 1) ? FACTOR + timeoutFactor : "";
	}

	/** Returns the timeout factor in published metadata; 1 if it has no valid one. */
	static int timeoutFactor(Map<String, String> metadata) {
		List<String> names = List.of(metadata.getOrDefault(KEY, "").split("(?=,)"));
		return IntStream.rangeClosed(2, Validity.MAX_FACTOR)
			.filter((factor) -> names.contains(text(factor)))
			.findFirst()
			.orElse(1);
	}

	/** Returns the IP addresses in published metadata. */
	static List<String> ipAddresses(Map<String, String> metadata) {
		return Stream.of(metadata.getOrDefault(KEY, "").split("(?=,)"))
			.filter((name) -> name.startsWith(ADDRESS))
			.limit(Limits.IP_ADDRESSES)
			.map((name) -> name.substring(ADDRESS.length()))
			.toList();
	}

	/** Returns the flags with which a node joins. */
	static Set<Flag> initialFlags(ClusterSettings settings) {
		NodeAddress address = settings.address();
		String bindHost = settings.bindHost();
		boolean sameHost = bindHost.equals(address.host()) || (address.host().equals("localhost")
				&& Set.of("127.0.0.1", "::1", "0:0:0:0:0:0:0:1").contains(bindHost));
		boolean direct = sameHost && (settings.bindPort() == address.port() || settings.bindPort() == 0);
		return (address.isLoopback() && !direct) ? EnumSet.of(Flag.FORWARDED) : EnumSet.noneOf(Flag.class);
	}

	/** Returns whether published metadata has a flag. */
	static boolean has(Map<String, String> metadata, Flag flag) {
		return metadata.getOrDefault(KEY, "").contains(flag.text);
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

	/** What a member states about itself after its capabilities. */
	enum Flag {

		/** It advertises a loopback address, but does not listen on exactly that one. */
		FORWARDED(",+forwarded"),

		/** It is the leader, and lacks the votes to grant keys. */
		KEYS_WAIT(",+keys-wait");

		private final String text;

		Flag(String text) {
			this.text = text;
		}

	}

}
