package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when a {@link FailureDetector} considers its own node cut off.
 */
class FailureDetectorTests {

	private final Membership membership = SomeMembership.of(new ArrayList<Output>()::add);

	private final FailureDetector failureDetector;

	private final Set<NodeId> neighbours;

	FailureDetectorTests() {
		this.membership.update(Some.up(60).live());
		this.failureDetector = new FailureDetector(this.membership, new Links(this.membership, 1), 0);
		this.neighbours = this.membership.overlay().neighboursOf(this.membership.own());
		this.failureDetector.observe(this.neighbours, (id) -> false, 0);
	}

	@Test
	void isCutOffWhenHalfOfTheNeighboursAreUnreachable() {
		List<NodeId> half = half();
		refuse(half.subList(1, half.size()));
		assertThat(this.failureDetector.isCutOff()).isFalse();
		refuse(half.subList(0, 1));
		assertThat(this.failureDetector.isCutOff()).isTrue();
		assertThat(this.failureDetector.judgesAlone()).isTrue();
	}

	@Test
	void additionalSubjectsDoNotCountAsNeighbours() {
		refuse(half());
		Set<NodeId> more = new TreeSet<>(this.neighbours);
		this.membership.live().stream().limit(40).forEach((record) -> more.add(record.id()));
		more.remove(this.membership.self);
		this.failureDetector.observe(more, (id) -> false, 1);
		assertThat(this.failureDetector.isCutOff()).isTrue();
	}

	@Test
	void isNotCutOffWhenOnlyOtherMembersAreUnreachable() {
		Set<NodeId> more = new TreeSet<>(this.neighbours);
		List<NodeId> others = this.membership.live()
			.stream()
			.map((record) -> record.id())
			.filter((id) -> !this.neighbours.contains(id) && !id.equals(this.membership.self))
			.toList();
		more.addAll(others);
		this.failureDetector.observe(more, (id) -> false, 0);
		refuse(others);
		assertThat(this.failureDetector.isCutOff()).isFalse();
	}

	private List<NodeId> half() {
		return List.copyOf(this.neighbours).subList(0, (this.neighbours.size() + 1) / 2);
	}

	/**
	 * The hosts of the subjects refuse connections, and there are no links for indirect
	 * probes.
	 */
	private void refuse(List<NodeId> subjects) {
		subjects.forEach((id) -> this.failureDetector.onProof(id, Evidence.CRASHED, 5));
		this.failureDetector.tick(5);
	}

}
