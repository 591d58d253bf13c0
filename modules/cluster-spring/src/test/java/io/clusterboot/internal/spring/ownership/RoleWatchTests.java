package io.clusterboot.internal.spring.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RoleWatch}.
 */
@ExtendWith(OutputCaptureExtension.class)
class RoleWatchTests {

	private static final NodeId SELF = new NodeId(new NodeAddress("127.0.0.1", 7946), 1);

	private final List<Runnable> later = new ArrayList<>();

	private ClusterState state;

	private final RoleWatch watch = new RoleWatch(() -> this.state, () -> Map.of("statements", "biling"),
			this.later::add);

	@Test
	void warnsOnceOfAMissingRoleAndSaysWhenItIsThere(CapturedOutput output) {
		observe("billing");
		observe("billing", "web");
		this.later.forEach(Runnable::run);
		assertThat(output.getAll()).containsOnlyOnce(
				"No member can run 'statements', because none has the role 'biling'. The members have the roles [billing, web]");
		observe("biling");
		assertThat(output).contains("A member now has the role 'biling'");
	}

	@Test
	void aMemberThatStartsALittleLaterCausesNoWarning(CapturedOutput output) {
		observe("web");
		observe("biling");
		this.later.forEach(Runnable::run);
		assertThat(output).doesNotContain("statements");
	}

	private void observe(String... roles) {
		this.state = ClusterState.builder("shop", SELF)
			.members(List.of(Member.builder(SELF).roles(roles).build()))
			.build();
		this.watch.check();
	}

}
