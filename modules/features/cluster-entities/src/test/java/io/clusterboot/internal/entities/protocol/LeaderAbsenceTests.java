package io.clusterboot.internal.entities.protocol;

import java.util.List;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LeaderAbsenceTests {

	private final NodeId self = new NodeId(new NodeAddress("host", 1), 1);

	private final ClusterState leaderless = ClusterState.builder("shop", this.self)
		.members(List.of(Member.builder(this.self).build()))
		.build();

	@Test
	void aFailoverIsAwaitedFromItsStartAndForAsLongAsItsTimesAreStretched() {
		LeaderAbsence absence = new LeaderAbsence(2);
		absence.onState(this.leaderless, 1000);
		absence.onState(this.leaderless, 20_000);
		assertThat(absence.outlastsFailover(30_999)).isFalse();
		assertThat(absence.outlastsFailover(31_000)).isTrue();
	}

	@Test
	void eachFailoverHasTheWholeTime() {
		LeaderAbsence absence = new LeaderAbsence(1);
		absence.onState(this.leaderless, 0);
		absence.onState(this.leaderless.toBuilder().leader(this.self).build(), 20_000);
		absence.onState(this.leaderless, 21_000);
		assertThat(absence.outlastsFailover(35_000)).isFalse();
	}

	@Test
	void aStartIsAwaitedHoweverLongItTakes() {
		LeaderAbsence absence = new LeaderAbsence(1);
		absence.onState(ClusterState.outside("shop", this.self, 0, List.of()), 0);
		assertThat(absence.outlastsFailover(600_000)).isFalse();
	}

}
