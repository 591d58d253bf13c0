package io.clusterboot.internal.election;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The table of cases for {@link LeaseAcquisition}. The reading arrives at time 0.
 */
class LeaseAcquisitionTests {

	private static final NodeId SELF = Some.node(1, 2);

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			lease      | short  | long  | promise | group    | free since | decision
			# the holder of a deleted lease may still lead
			ABSENT     | 0      | 0     | 0       | RUNNING  |            | take, vacant since 2550
			# any node waits for the long expiry, which is later by its own clock
			OTHER      | -9000  | 1     | 0       | RUNNING  |            | wait 1
			OTHER      | -9000  | 0     | 0       | RUNNING  |            | take, vacant since 0
			OTHER      | -9000  | -5000 | 0       | RUNNING  |            | take, vacant since -4900
			# only a release can state that all keys are free
			RELEASED   | -100   | -100  | 0       | RUNNING  |            | take, vacant since -98
			KEYS_FREE  | -100   | -100  | 0       | RUNNING  |            | take, keys are free
			# a deputy waits for the short expiry and the end of its promise
			AS_DEPUTY  | 1      | 50000 | 0       | RUNNING  |            | wait 1 as deputy
			AS_DEPUTY  | -9000  | 50000 | 1       | RUNNING  |            | wait 1 as deputy
			AS_DEPUTY  | 300    | 50000 | 700     | RUNNING  |            | wait 700 as deputy
			AS_DEPUTY  | 0      | 50000 | 0       | RUNNING  |            | take, vacant since 0
			AS_DEPUTY  | -9000  | 50000 | -9000   | RUNNING  |            | take, vacant since 0
			# a promise does not prolong the long lease
			AS_DEPUTY  | -9000  | 0     | 700     | RUNNING  |            | take, vacant since 0
			# a node need not wait for itself, but for its former incarnation
			OWN        | 2000   | 50000 | 0       | RUNNING  |            | take, vacant since 0
			FORMER_OWN | -9000  | 50000 | 0       | RUNNING  |            | wait 50000
			# a minority lets a larger group go first
			KEYS_FREE  | -100   | -100  | 0       | MINORITY |            | yield until 1500
			ABSENT     | 0      | 0     | 0       | MINORITY |            | yield until 1500
			AS_DEPUTY  | -9000  | 50000 | 0       | MINORITY | -1499      | yield until 1
			AS_DEPUTY  | -9000  | 50000 | 0       | MINORITY | -1500      | take, vacant since 0
			OTHER      | -9000  | 1     | 0       | MINORITY | -1500      | wait 1
			# a new group lets a cluster go first that has held the lease until now
			RELEASED   | -1529  | -1529 | 0       | NEW      |            | yield until 1500
			RELEASED   | -1530  | -1530 | 0       | NEW      |            | take, vacant since -1500
			RELEASED   | -100   | -100  | 0       | NEW      | -1500      | take, vacant since -98
			KEYS_FREE  | -100   | -100  | 0       | NEW      |            | take, keys are free
			ABSENT     | 0      | 0     | 0       | NEW      |            | take, vacant since 2550
			""")
	void decides(Lease lease, long shortLeft, long longLeft, long promisedUntil, Group group, Long freeSince,
			String expected) {
		LeaseAcquisition.Contender node = new LeaseAcquisition.Contender(SELF, promisedUntil, group == Group.MINORITY,
				group == Group.NEW, (freeSince != null) ? OptionalLong.of(freeSince) : OptionalLong.empty(), 1);
		assertThat(describe(LeaseAcquisition.decide(reading(lease, shortLeft, longLeft), node, 0))).isEqualTo(expected);
	}

	private static DeputyLeaseStore.Reading reading(Lease lease, long shortLeft, long longLeft) {
		if (lease == Lease.ABSENT) {
			return null;
		}
		String holder = switch (lease) {
			case OWN -> SELF.toString();
			case FORMER_OWN -> Some.node(1, 1).toString();
			case RELEASED, KEYS_FREE -> "";
			default -> Some.node(2).toString();
		};
		NodeId deputy = (lease == Lease.AS_DEPUTY) ? SELF : Some.node(3);
		return new DeputyLeaseStore.Reading("r", holder, 7, 40, List.of(deputy.toString()),
				Duration.ofMillis(shortLeft), Duration.ofMillis(longLeft), 0, lease == Lease.KEYS_FREE);
	}

	private static String describe(LeaseAcquisition.Decision decision) {
		if (decision instanceof LeaseAcquisition.AwaitHolder wait) {
			return "wait " + wait.millis() + (wait.asDeputy() ? " as deputy" : "");
		}
		if (decision instanceof LeaseAcquisition.AwaitTurn turn) {
			return "yield until " + turn.until();
		}
		return (((LeaseAcquisition.Take) decision).vacancy() instanceof LeaseAcquisition.Vacancy.Since since)
				? "take, vacant since " + since.time() : "take, keys are free";
	}

	enum Lease {

		ABSENT, OTHER, RELEASED, KEYS_FREE, AS_DEPUTY, OWN, FORMER_OWN

	}

	enum Group {

		RUNNING, MINORITY, NEW

	}

}
