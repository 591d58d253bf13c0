package io.clusterboot.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import io.clusterboot.InvalidSettingException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link MetadataRoom}.
 */
class MetadataRoomTests {

	private static final Map<String, String> FULL = Map.of("k", "x".repeat(3071));

	/** Each entry that Cluster Boot may add while it runs, with its longest value. */
	private static final Map<String, String> OWN = Map.ofEntries(Map.entry("clusterboot.supports", "x".repeat(243)),
			Map.entry("clusterboot.database", new UUID(-1, -1).toString()),
			Map.entry("clusterboot.jobs", "0123456789abcdef,0123456789abcdef"),
			Map.entry("clusterboot.buckets", "-0123456789abcdef"), Map.entry("clusterboot.topics", "0123456789abcdef"),
			Map.entry("clusterboot.topics.end", "0"), Map.entry("clusterboot.ownership", "released"),
			Map.entry("clusterboot.standby", "false"), Map.entry("http-port", "65535"),
			Map.entry("http-secure", "false"), Map.entry("grpc-port", "65535"),
			Map.entry("clusterboot.ready", "false"));

	@Test
	void theFullestMetadataLeavesRoomForEachOwnEntryOnTheWire() {
		Map<String, String> metadata = fullWithEntities(424);
		metadata.putAll(OWN);
		assertThatNoException().isThrownBy(() -> MetadataRoom.check("metadata", metadata));
		assertThat(Limits.metadataBytes(metadata)).isEqualTo(Limits.METADATA_BYTES);
	}

	@Test
	void oneByteMoreIsRefusedWithTheSizeOfTheApplicationAndTheLimit() {
		Map<String, String> metadata = new HashMap<>(OWN);
		metadata.put("k", "\u00e4" + "x".repeat(3070));
		assertRefused(metadata, "have 3073 bytes, but the limit is 3072");
	}

	@Test
	void namesTakeWhatTheApplicationLeaves() {
		assertThatNoException()
			.isThrownBy(() -> MetadataRoom.check("metadata", Map.of("clusterboot.entities", "x".repeat(3000))));
		assertRefused(fullWithEntities(425), "have 445, but the limit for both is 3516");
	}

	@Test
	void theAddressesOfServersTakeNoRoomOfTheApplication() {
		Map<String, String> metadata = new HashMap<>(FULL);
		metadata.putAll(OWN);
		for (ServerKind kind : ServerKind.values()) {
			metadata.put(kind.portKey(), "65535");
			metadata.put(kind.hostKey(), "fd00:1111:2222:3333:4444:5555:6666:7777");
		}
		metadata.putAll(Map.of("management.scheme", "https", "management.context-path", "/internal/manage",
				"clusterboot.application", "customers-service"));
		assertThatNoException().isThrownBy(() -> MetadataRoom.check("metadata", metadata));
	}

	@Test
	void aLongValueUnderAKeyOfClusterBootGetsNoRoomOfItsOwn() {
		assertRefused(Map.of("http-port", "x".repeat(3064)), "have 3073 bytes");
		assertRefused(Map.of("clusterboot.jobs", "x".repeat(3600)), "the limit for both");
		assertRefused(Map.of("clusterboot.mine", "x".repeat(3600)), "the limit for both");
	}

	private static Map<String, String> fullWithEntities(int length) {
		Map<String, String> metadata = new HashMap<>(FULL);
		metadata.put("clusterboot.entities", "x".repeat(length));
		return metadata;
	}

	private static void assertRefused(Map<String, String> metadata, String message) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> MetadataRoom.check("metadata", metadata))
			.withMessageContaining(message);
	}

}
