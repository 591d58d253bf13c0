package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.election.Mandate;
import io.clusterboot.internal.time.LeaseTimes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The table of cases for {@link Succession}. Node 1 becomes the leader at time 0 and has
 * reported. Node 2 may be an owner.
 */
class SuccessionTests {

	private static final NodeId LEADER = Processes.node(1);

	private static final NodeId OTHER = Processes.node(2);

	private static final long TERM = 7;

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			vacant since | machines  | handover     | node 2      | grants at
			# the default
			0            | SEVERAL   | NONE         | REPORTED    | 7650
			0            | SEVERAL   | NONE         | RELEASED    | 7650
			0            | SEVERAL   | NONE         | REFUSES     | 7650
			-5000        | SEVERAL   | NONE         | UNREACHABLE | 2650
			-60000       | SEVERAL   | NONE         | UNREACHABLE | 0
			# a handover counts only from the term directly before
			0            | SEVERAL   | NO_OWNERS    | UNREACHABLE | 0
			0            | SEVERAL   | EARLIER_TERM | REPORTED    | 7650
			# each owner of a handover has to be accounted for
			0            | SEVERAL   | NODE_2_OWNS  | REPORTED    | 0
			0            | SEVERAL   | NODE_2_OWNS  | RELEASED    | 0
			0            | SEVERAL   | NODE_2_OWNS  | UNREACHABLE | 7650
			0            | SEVERAL   | NODE_2_OWNS  | REFUSES     | 7650
			0            | SEVERAL   | NODE_2_OWNS  | REMOVED     | 7650
			0            | SEVERAL   | NODE_2_OWNS  | REPLACED    | 7650
			# on one machine, the members are the list, and a refusal is proof
			0            | ONE       | NONE         | REPORTED    | 0
			0            | ONE       | NONE         | RELEASED    | 0
			0            | ONE       | NONE         | REPLACED    | 0
			0            | ONE       | NONE         | REFUSES     | 2550
			0            | ONE       | NONE         | UNREACHABLE | 7650
			0            | ONE       | NONE         | REMOVED     | 7650
			# without seed nodes, other machines may share the witness
			0            | LOOPBACK  | NONE         | REFUSES     | 7650
			0            | LOOPBACK  | NODE_2_OWNS  | REFUSES     | 2550
			# a reachable member may have the last checkpoint
			-60000       | SEVERAL   | NONE         | SILENT      | 7650
			0            | SEVERAL   | NO_OWNERS    | SILENT      | 7650
			""")
	void grantsAt(long vacantSince, Machines machines, Received handover, Other other, long expected) {
		Succession succession = succession(vacantSince, machines, handover, other);
		long grantsAt = LongStream.rangeClosed(0, 10_000).filter(succession::mayGrant).findFirst().orElse(-1);
		assertThat(grantsAt).isEqualTo(expected);
	}

	@Test
	void theMembersAreNoListWhileOneOfThemKnowsOfAFormerOwner() {
		Succession succession = succession(0, Machines.ONE, Received.NONE, Other.REPORTED);
		succession.onReport(2, OTHER, 4000);
		assertThat(succession.mayGrant(3999)).isFalse();
		assertThat(succession.mayGrant(4000)).isTrue();
	}

	@Test
	void passesOnTheOwnersThatAreNotAccountedFor() {
		assertThat(succession(0, Machines.SEVERAL, Received.NODE_2_OWNS, Other.UNREACHABLE).unknownOwners(100))
			.containsExactly(new Handover.Owner(2, OTHER));
		assertThat(succession(0, Machines.SEVERAL, Received.NONE, Other.REPORTED).unknownOwners(100)).isNull();
	}

	private static Succession succession(long vacantSince, Machines machines, Received handover, Other other) {
		ProcessWatch watch = new ProcessWatch(new LeaseTimes(1));
		watch.onState(state(Other.SILENT), 0);
		watch.onState(state(other), 0);
		KeyTerm.Past past = new KeyTerm.Past(vacantSince, Mandate.ofToken(TERM), machines == Machines.ONE, false);
		Succession succession = new Succession(new KeyTerm(1, 0, Long.MAX_VALUE, 0, Long.MAX_VALUE, past,
				machines != Machines.SEVERAL, KeyTerm.Stretch.NONE), watch, new LeaseTimes(1));
		if (handover != Received.NONE) {
			succession.onHandover(new Handover(List.of(TERM - ((handover == Received.EARLIER_TERM) ? 2 : 1)),
					(handover == Received.NODE_2_OWNS) ? List.of(new Handover.Owner(2, OTHER)) : List.of()));
		}
		succession.onReport(1, LEADER, 0);
		if (other == Other.REPORTED || other == Other.REPLACED) {
			succession.onReport((other == Other.REPORTED) ? 2 : 3, state(other).members().get(1).id(), 0);
		}
		return succession;
	}

	private static ClusterState state(Other other) {
		List<Member> members = new ArrayList<>(List.of(Member.builder(LEADER).status(MemberStatus.UP).build()));
		if (other != Other.REMOVED) {
			members.add(Member.builder((other == Other.REPLACED) ? new NodeId(OTHER.address(), 2) : OTHER)
				.status(MemberStatus.UP)
				.metadata((other == Other.RELEASED) ? ProcessWatch.RELEASED : Map.of())
				.build());
		}
		return ClusterState.builder("test", LEADER).members(members).unreachable(switch (other) {
			case REFUSES -> List.of(new Unreachability(OTHER, List.of(), Evidence.CRASHED));
			case UNREACHABLE -> List.of(new Unreachability(OTHER, List.of(), Evidence.UNREACHABLE));
			default -> List.of();
		}).build();
	}

	enum Machines {

		SEVERAL, ONE, LOOPBACK

	}

	enum Received {

		NONE, NO_OWNERS, NODE_2_OWNS, EARLIER_TERM

	}

	enum Other {

		REPORTED, RELEASED, SILENT, UNREACHABLE, REFUSES, REMOVED, REPLACED

	}

}
