package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.clusterboot.MemberEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.settings.DowningSettings;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the events of a member in a cluster of two. Its leader needs the agreement of no
 * other member, so it takes several steps at once.
 */
class LifeCycleEventsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	@Tag("slow")
	void aCrashedMemberIsDownBeforeItIsRemoved() {
		DowningSettings downing = DowningSettings.builder().crashStableAfter(Duration.ofSeconds(1)).build();
		this.cluster.add(null, (settings) -> settings.downing(downing)).join();
		this.cluster.add().join();
		this.cluster.awaitAgreement(2);
		Queue<MemberStatus> statuses = statuses(0, 1);
		this.cluster.crash(1);
		assertEndsWith(statuses, MemberStatus.DOWN);
	}

	@Test
	@Tag("slow")
	void aMemberThatIsDeclaredDownIsDownAtBothNodes() {
		this.cluster.form(2).await("primary", () -> this.cluster.node(0).state().isPrimary());
		Queue<MemberStatus> atOther = statuses(0, 1);
		Queue<MemberStatus> atItself = statuses(1, 1);
		assertThat(this.cluster.node(0).down(this.cluster.node(1).self().address())).succeedsWithin(TIMEOUT);
		assertEndsWith(atOther, MemberStatus.DOWN);
		assertEndsWith(atItself, MemberStatus.DOWN);
	}

	@Test
	void membersThatLeaveAreNeverDown() {
		this.cluster.form(2);
		Queue<MemberStatus> atOther = statuses(0, 1);
		Queue<MemberStatus> atItself = statuses(1, 1);
		Queue<MemberStatus> ofLastMember = statuses(0, 0);
		assertThat(this.cluster.node(1).leave()).succeedsWithin(Patience.LIMIT);
		assertEndsWith(atOther, MemberStatus.LEAVING, MemberStatus.EXITING);
		assertEndsWith(atItself, MemberStatus.LEAVING, MemberStatus.EXITING);
		assertThat(this.cluster.node(0).leave()).succeedsWithin(Patience.LIMIT);
		assertEndsWith(ofLastMember, MemberStatus.LEAVING, MemberStatus.EXITING);
	}

	private Queue<MemberStatus> statuses(int listener, int member) {
		NodeId id = this.cluster.node(member).self();
		Queue<MemberStatus> statuses = new ConcurrentLinkedQueue<>();
		this.cluster.node(listener).subscribe((event) -> {
			if (event instanceof MemberEvent change && change.member().id().equals(id)) {
				statuses.add(change.status());
			}
		});
		this.cluster.await("UP", () -> statuses.remove(MemberStatus.UP));
		return statuses;
	}

	private void assertEndsWith(Queue<MemberStatus> statuses, MemberStatus... beforeRemoval) {
		this.cluster.await("removed", () -> statuses.remove(MemberStatus.REMOVED));
		assertThat(statuses).containsExactly(beforeRemoval);
	}

}
