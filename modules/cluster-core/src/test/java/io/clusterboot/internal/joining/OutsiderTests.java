package io.clusterboot.internal.joining;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.time.Timings;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when a node without seed nodes forms a group although others have another secret.
 */
class OutsiderTests {

	private static final long MINUTE = 60_000;

	private static final ClusterSettings SETTINGS = ClusterSettings.builder()
		.contactPoints(List.of(List::of))
		.quorum(QuorumSettings.builder().mode(QuorumMode.WITNESS).build())
		.build();

	private final Bootstrap node = new Bootstrap(SETTINGS, Timings.usual(), List.of(), Some.address(1), new Random(1));

	private final Set<NodeAddress> starting = new HashSet<>();

	private final Set<NodeAddress> distrusting = new HashSet<>();

	private long now;

	private boolean formed;

	OutsiderTests() {
		perform(this.node.start(0));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# dead | distrusting | starting | forms
			0      | 3           | 0        | false
			0      | 1           | 0        | false
			0      | 3           | 2        | false
			9      | 1           | 0        | false
			230    | 3           | 1        | false
			0      | 1           | 1        | true
			0      | 1           | 2        | true
			20     | 12          | 100      | true
			230    | 0           | 0        | true
			""")
	void theLargerSideFormsAGroup(int dead, int distrusting, int starting, boolean forms) {
		this.distrusting.addAll(range(2 + dead, distrusting));
		this.starting.addAll(range(2 + dead + distrusting, starting));
		find(range(1, 1 + dead + distrusting + starting));
		assertThat(formsWithin(5 * MINUTE)).isEqualTo(forms);
	}

	@Test
	void knowsWhetherToBlameTheSecret() {
		assertThat(this.node.hasMetAnotherSecret()).isFalse();
		this.distrusting.add(Some.address(2));
		find(range(2, 1));
		assertThat(formsWithin(MINUTE)).isFalse();
		assertThat(this.node.hasMetAnotherSecret()).isTrue();
	}

	@Test
	void staysOutWhileTheOnlyMemberIsReplacedWithAPause() {
		for (int member = 2; member < 6; member++) {
			this.distrusting.add(Some.address(member));
			find(range(member, 1));
			assertThat(formsWithin(MINUTE)).isFalse();
			assertThat(this.node.blockedBy()).containsExactly("contact point " + Some.address(member) + ": differs");
			this.distrusting.clear();
			find(range(1, 1));
			assertThat(formsWithin(10_000)).isFalse();
		}
	}

	@Test
	void staysOutWhileTheMembersRegisterAgainAfterAnOutageOfTheLookup() {
		meetAMember();
		perform(this.node.onContactPoints(List.of(), List.of("the database does not answer"), SignsOfLife.NONE,
				this.now));
		assertThat(formsWithin(5 * MINUTE)).isFalse();
		find(range(1, 1));
		assertThat(formsWithin(10_000)).isFalse();
	}

	@Test
	void formsAGroupSomeTimeAfterTheOthersHaveEnded() {
		meetAMember();
		this.distrusting.clear();
		assertThat(formsWithin(Objections.MEMORY_MS + 3000)).isTrue();
	}

	@Test
	void aStrangerAtAnAddressThatIsNoLongerAContactPointIsForgotten() {
		meetAMember();
		find(range(1, 1));
		assertThat(formsWithin(Objections.MEMORY_MS + 3000)).isTrue();
	}

	@Test
	void formsAGroupAtOnceWhenTheOtherNodeHasGotTheSameSecret() {
		meetAMember();
		this.distrusting.clear();
		this.starting.add(Some.address(2));
		assertThat(formsWithin(3000)).isTrue();
	}

	private void meetAMember() {
		this.distrusting.add(Some.address(2));
		find(range(1, 2));
		assertThat(formsWithin(MINUTE)).isFalse();
	}

	private static List<NodeAddress> range(int first, int count) {
		return IntStream.range(first, first + count).mapToObj(Some::address).toList();
	}

	private void find(List<NodeAddress> contactPoints) {
		perform(this.node.onContactPoints(contactPoints, List.of(), SignsOfLife.NONE, this.now));
	}

	private boolean formsWithin(long millis) {
		long end = this.now + millis;
		while (!this.formed && this.node.deadline() <= end) {
			this.now = this.node.deadline();
			perform(this.node.tick(this.now));
		}
		this.now = end;
		return this.formed;
	}

	private void perform(List<BootstrapAction> first) {
		Deque<BootstrapAction> steps = new ArrayDeque<>(first);
		while (!steps.isEmpty()) {
			if (steps.remove() instanceof BootstrapAction.Query query) {
				steps.addAll(answer(query.seed()));
			}
			else {
				this.formed = true;
			}
		}
	}

	private List<BootstrapAction> answer(NodeAddress from) {
		if (this.starting.contains(from)) {
			return this.node.onResponse(from, new Response.Starting(new NodeId(from, 1), 0), this.now);
		}
		return this.distrusting.contains(from) ? this.node.onOtherSecret(from, "differs", this.now)
				: this.node.onFailure(from, "connection refused", this.now);
	}

}
