package io.clusterboot.internal.publishing;

import java.util.List;
import java.util.Set;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.clusterboot.Capability;
import io.clusterboot.ClusterState;
import io.clusterboot.LoggedLines;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CapabilityLog} and {@link ClusterState#allSupport}.
 */
class CapabilityLogTests {

	private static final Member UPDATED = member("10.0.0.1").capabilities(Set.of(Capability.values())).build();

	private static final Member RELEASED = member("10.0.0.2").build();

	@RegisterExtension
	private final LoggedLines lines = new LoggedLines(CapabilityLogTests.class);

	private final CapabilityLog log = new CapabilityLog(this.lines.logger());

	@Test
	void rollingUpdateIsLoggedAtItsBeginningAndItsEnd() {
		List.of(state(), state(UPDATED), state(UPDATED, RELEASED), state(UPDATED, RELEASED), state(UPDATED),
				state(UPDATED), state())
			.forEach(this.log::observe);
		assertThat(this.lines.list).extracting(ILoggingEvent::getFormattedMessage)
			.hasSize(2 * Capability.values().length)
			.filteredOn((line) -> line.contains("ANNOUNCEMENTS"))
			.containsExactly(
					"Not all members support ANNOUNCEMENTS: 1 of 2 do not announce it, such as 10.0.0.2:7946. "
							+ "This is expected while members of an earlier build run",
					"All members support ANNOUNCEMENTS");
	}

	@Test
	void memberThatMayStillRunCounts() {
		Member downed = RELEASED.toBuilder().status(MemberStatus.DOWN).reachable(false).build();
		assertThat(state(UPDATED, downed).allSupport(Capability.ANNOUNCEMENTS)).isFalse();
	}

	@Test
	void nothingIsSupportedOutsideACluster() {
		assertThat(state().allSupport(Capability.ANNOUNCEMENTS)).isFalse();
	}

	private static ClusterState state(Member... members) {
		return ClusterState.builder("shop", UPDATED.id()).members(List.of(members)).build();
	}

	private static Member.Builder member(String host) {
		return Member.builder(new NodeId(new NodeAddress(host, 7946), 1));
	}

}
