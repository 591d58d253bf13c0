package io.clusterboot.internal.node;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.Member;
import io.clusterboot.internal.MetadataRoom;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.settings.ClusterSettings;

/**
 * The metadata of the application belongs to its process: it can be put before the join,
 * and each incarnation joins with it. So do its standby, its servers, its readiness and
 * its types of entities, which thereby keep their room. Any other entry under a reserved
 * key is a statement of one incarnation, such as that its row is in the database.
 */
public final class ProcessMetadata {

	private static final Set<String> RESERVED = Set.of(Member.STANDBY_KEY, MetadataRoom.ENTITIES_KEY,
			ServerKind.READY_KEY, ServerKind.HTTP.hostKey(), ServerKind.GRPC.hostKey(),
			ServerKind.MANAGEMENT.hostKey());

	private ProcessMetadata() {
	}

	/** Returns whether entries belong to the process. */
	public static boolean isOfProcess(Map<String, String> entries) {
		return entries.isEmpty() || entries.keySet().stream().anyMatch(ProcessMetadata::isOfProcess);
	}

	private static boolean isOfProcess(String key) {
		return !key.startsWith(MetadataRoom.RESERVED_PREFIX) || RESERVED.contains(key);
	}

	/**
	 * Returns the settings with which a process joins after entries were put.
	 * @throws InvalidSettingException if its metadata would be too large
	 */
	public static ClusterSettings put(ClusterSettings settings, Map<String, String> entries) {
		Map<String, String> metadata = new TreeMap<>(settings.metadata());
		entries.forEach((key, value) -> {
			if (isOfProcess(key) || metadata.containsKey(key)) {
				metadata.put(key, value);
			}
		});
		return settings.toBuilder().metadata(metadata).build();
	}

}
