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
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The entry of the metadata in which a member announces its {@link Capability
 * capabilities}, its flags, its timeout factor, its IP addresses and the digest of its
 * offers. Nodes of every build pass on metadata, whereas they drop fields that they do
 * not know.
 * <p>
 * The entry exists in the tables and on the wire only: applications neither read nor
 * write it. Their entries come first, as nodes of every build reject more than
 * {@link Limits#METADATA_BYTES}. A member without room for the entry counts as one of the
 * first release, which is safe.
 */
final class Announcement {

	private static final String KEY = "clusterboot.supports";

	/** What precedes a timeout factor above 1. */
	private static final String FACTOR = ",*";

	/** What precedes each IP address. They follow the flags. */
	private static final String ADDRESS = ",@";

	/** What precedes the digest of the offers, which comes last. */
	private static final String OFFERS = ",#";

	private static final List<Capability> KNOWN = List.of(Capability.values());

	private static final String OWN = KNOWN.stream().map(Announcement::name).collect(Collectors.joining(","));

	private static final long BYTES = Limits.metadataBytes(Map.of(KEY, text(EnumSet.allOf(Flag.class))));

	/**
	 * The keys under which a member on standby publishes its ports, so that the discovery
	 * of builds without {@link Capability#STANDBY} misses it. They need no further room.
	 */
	private static final Map<String, String> HIDDEN = Map.of("http-port", "http~port", "grpc-port", "grpc~port");

	private Announcement() {
	}

	/**
	 * Returns the metadata that this node publishes: the entries of its application, and
	 * the announcement if there is room for it. The IP addresses are left out first.
	 */
	static Map<String, String> addTo(Map<String, String> entries, Set<Flag> flags, int timeoutFactor,
			List<String> ipAddresses, Consumer<Output> output) {
		if (entries.containsKey(KEY)) {
			output.accept(new Output.Notice(Output.Severity.WARN, "reserved-metadata",
					"The metadata key " + KEY + " is reserved, so its value is ignored. Use another key"));
		}
		Map<String, String> metadata = new TreeMap<>(removeFrom(entries));
		long excess = Limits.metadataBytes(metadata) + BYTES + text(timeoutFactor).length() - Limits.METADATA_BYTES;
		if (excess > 0) {
			output.accept(new Output.Notice(Output.Severity.WARN, "full-metadata",
					"The metadata of this node leaves no room to announce its capabilities. Other members treat it "
							+ "as a node of the first release. Shorten the metadata by " + excess + " bytes"));
		}
		else {
			String addresses = text(ipAddresses);
			metadata.put(KEY,
					text(flags) + text(timeoutFactor) + ((excess + addresses.length() <= 0) ? addresses : ""));
			if ("true".equals(metadata.get(Member.STANDBY_KEY))) {
				HIDDEN.forEach((key, hidden) -> rename(metadata, key, hidden));
			}
		}
		return metadata;
	}

	private static void rename(Map<String, String> metadata, String from, String to) {
		if (metadata.containsKey(from)) {
			metadata.put(to, metadata.remove(from));
		}
	}

	/** Returns published metadata with other flags. */
	static Map<String, String> withFlags(Map<String, String> metadata, Set<Flag> flags) {
		Map<String, String> changed = new TreeMap<>(metadata);
		changed.replace(KEY, text(flags) + text(timeoutFactor(metadata)) + text(ipAddresses(metadata)));
		return changed;
	}

	/**
	 * Returns published metadata with the digest of the offers, if there is room for it.
	 * It fits into the room that is kept for a flag, so it takes none from the
	 * application.
	 */
	static Map<String, String> withOffers(Map<String, String> metadata, @Nullable String digest,
			Consumer<Output> output) {
		String value = metadata.get(KEY);
		if (value == null || digest == null) {
			return metadata;
		}
		int former = value.indexOf(OFFERS);
		Map<String, String> changed = new TreeMap<>(metadata);
		changed.put(KEY, ((former < 0) ? value : value.substring(0, former)) + OFFERS + digest);
		long excess = Limits.metadataBytes(changed) - Limits.METADATA_BYTES;
		if (excess > 0) {
			output.accept(new Output.Notice(Output.Severity.WARN, "full-metadata",
					"The metadata of this node leaves no room to announce its handlers. Routers may send it "
							+ "messages for which it has none. Shorten the metadata by " + excess + " bytes"));
			return metadata;
		}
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
		return OWN + flags.stream().map((flag) -> flag.text).collect(Collectors.joining());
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
		HIDDEN.forEach((key, hidden) -> rename(entries, hidden, key));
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
