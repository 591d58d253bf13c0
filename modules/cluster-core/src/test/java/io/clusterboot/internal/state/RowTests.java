package io.clusterboot.internal.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ObservationRow}, {@link NodeData}, {@link Delta} and their hashes.
 */
class RowTests {

	@Test
	void aBadLinkIsNoAccusation() {
		ObservationRow row = ObservationRow.empty(Some.node(1))
			.next(Map.of(Some.node(2), Evidence.LINK, Some.node(3), Evidence.UNREACHABLE, Some.node(4),
					Evidence.CRASHED));
		assertThat(row.accuses(Some.node(2))).isFalse();
		assertThat(row.accuses(Some.node(3))).isTrue();
		assertThat(row.accuses(Some.node(4))).isTrue();
		assertThat(row.accuses(Some.node(5))).isFalse();
	}

	@Test
	void theFirstReportHasVersionOne() {
		ObservationRow row = ObservationRow.empty(Some.node(1)).next(Map.of());
		assertThat(row.version()).isEqualTo(1);
		assertThat(row.next(Map.of()).version()).isEqualTo(2);
	}

	@Test
	void rowsAndDataAreImmutable() {
		Map<String, String> metadata = new HashMap<>(Map.of("zone", "eu"));
		NodeData data = NodeData.of(Some.node(1), 1, metadata);
		metadata.put("zone", "us");
		assertThat(data.metadata()).containsExactly(Map.entry("zone", "eu"));
		assertThatExceptionOfType(UnsupportedOperationException.class)
			.isThrownBy(() -> data.metadata().put("zone", "us"));
		ObservationRow row = Some.accuses(Some.node(1), Some.node(2));
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> row.subjects().clear());
	}

	@Test
	void aDeltaIsImmutable() {
		List<NodeId> tombstones = new ArrayList<>(Some.nodes(1));
		Delta delta = new Delta(List.of(), tombstones, 0, List.of(), List.of());
		tombstones.clear();
		assertThat(delta.tombstones()).containsExactly(Some.node(1));
	}

	@Test
	void subtractingAFingerprintRevertsItsAddition() {
		Fingerprint one = new Fingerprint(Long.MAX_VALUE, 5);
		Fingerprint two = new Fingerprint(7, Long.MIN_VALUE);
		assertThat(one.plus(two).minus(two)).isEqualTo(one);
		assertThat(one.plus(two)).isEqualTo(two.plus(one));
		assertThat(Fingerprint.ZERO.plus(one)).isEqualTo(one);
	}

	@Test
	void theRecordsOfOneNodeInDifferentTablesHaveDifferentHashes() {
		NodeId id = Some.node(1);
		assertThat(Some.data(id, 1).hash()).isNotEqualTo(Some.accuses(id).hash());
		assertThat(Some.data(id, 1).hash()).isNotEqualTo(Some.data(id, 2).hash());
		assertThat(Some.data(id, 1).hash()).isNotEqualTo(Some.data(Some.node(1, 2), 1).hash());
	}

	/**
	 * Nodes of different versions compare hashes. A change of a hash requires a new
	 * protocol version.
	 */
	@Test
	void hashesDoNotChangeBetweenReleases() {
		NodeId id = new NodeId(new NodeAddress("10.0.0.5", 7946), 1_700_000_000_000L);
		assertThat(Hashes.member(id, MemberStatus.UP, 3))
			.isEqualTo(new Fingerprint(5014148972388922536L, -8492798691571461363L));
		assertThat(Hashes.removals(2)).isEqualTo(new Fingerprint(-1930387729983768667L, -2447670524089286488L));
		assertThat(Hashes.row(Some.accuses(id)))
			.isEqualTo(new Fingerprint(-266269794928277437L, -1663680949062589033L));
		assertThat(Hashes.data(Some.data(id, 1)))
			.isEqualTo(new Fingerprint(6843032030273283811L, 1374148769831075873L));
		assertThat(Hashes.key(id)).isEqualTo(8953243846692074117L);
		assertThat(Hashes.ring(id, 4)).isEqualTo(760063237598947875L);
	}

}
