package io.clusterboot.internal;

import java.util.Map;
import java.util.Set;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.Member;

/**
 * Divides the {@link Limits#METADATA_BYTES} of a member, so that the entries of the
 * application never displace those of Cluster Boot. The application has
 * {@link #APPLICATION_BYTES}. Each entry that Cluster Boot may add while the node runs
 * has its own room. The names of the application and of its entities, and the addresses
 * of its servers, are known at the start, and take what is left.
 */
public final class MetadataRoom {

	/** The limit for the keys and values of the application, in bytes of UTF-8. */
	public static final int APPLICATION_BYTES = 3 * 1024;

	/** What the keys of Cluster Boot begin with, apart from those of the ports. */
	public static final String RESERVED_PREFIX = "clusterboot.";

	/** The key under which a member lists its types of entities. */
	public static final String ENTITIES_KEY = "clusterboot.entities";

	/** The entries with their own room, each with the length of its longest value. */
	private static final Map<String, Integer> OWN = Map.ofEntries(Map.entry("clusterboot.supports", 243),
			Map.entry("clusterboot.database", 36), Map.entry("clusterboot.jobs", 33),
			Map.entry("clusterboot.buckets", 17), Map.entry("clusterboot.topics", 16),
			Map.entry("clusterboot.topics.end", 1), Map.entry("clusterboot.ownership", 8),
			Map.entry(Member.STANDBY_KEY, 5), Map.entry("http-port", 5), Map.entry("http-secure", 5),
			Map.entry("grpc-port", 5), Map.entry(ServerKind.READY_KEY, 5));

	/** The keys without the prefix that take what is left, as the names do. */
	private static final Set<String> MANAGEMENT = Set.of(ServerKind.MANAGEMENT.portKey(),
			ServerKind.MANAGEMENT_SCHEME_KEY, ServerKind.MANAGEMENT_PATH_KEY);

	private static final int SHARED_BYTES = Limits.METADATA_BYTES
			- OWN.entrySet().stream().mapToInt((own) -> own.getKey().length() + own.getValue()).sum();

	private MetadataRoom() {
	}

	/**
	 * Checks that metadata leaves room for each entry that Cluster Boot may add.
	 * @throws InvalidSettingException if it does not
	 */
	public static void check(String property, Map<String, String> metadata) {
		long application = 0;
		long names = 0;
		for (Map.Entry<String, String> entry : metadata.entrySet()) {
			String key = entry.getKey();
			long bytes = Limits.metadataBytes(Map.ofEntries(entry));
			if (OWN.containsKey(key) && bytes <= key.length() + OWN.get(key)) {
				continue;
			}
			if (key.startsWith(RESERVED_PREFIX) || MANAGEMENT.contains(key)) {
				names += bytes;
			}
			else {
				application += bytes;
			}
		}
		if (application > APPLICATION_BYTES) {
			throw new InvalidSettingException(property, "its keys and values have " + application
					+ " bytes, but the limit is " + APPLICATION_BYTES + ". Shorten or remove entries");
		}
		if (application + names > SHARED_BYTES) {
			throw new InvalidSettingException(property,
					"its keys and values have " + application + " bytes, and the entries below '" + RESERVED_PREFIX
							+ "' with the names of the application, its entities and its servers have " + names
							+ ", but the limit for both is " + SHARED_BYTES + ". Shorten the entries or the names");
		}
	}

}
