package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

import io.clusterboot.system.Deployment.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Measures the time until the lock of a failed replica has a new holder, between
 * machines.
 */
@Tag("network")
@Tag("long")
class TakeoverIT {

	@Test
	void keysOfAKilledReplicaPassOn() {
		Concurrently.run(List.of(ownerAndLeader(Topology.SEEDS, "killed", Deployment::kill),
				ownerAndLeader(Topology.WITNESS, "killed", Deployment::kill)));
	}

	@Test
	void keysOfAFrozenReplicaPassOn() {
		Concurrently.run(List.of(ownerAndLeader(Topology.SEEDS, "frozen", Deployment::freeze),
				ownerAndLeader(Topology.WITNESS, "frozen", Deployment::freeze)));
	}

	@Test
	void keysOfARejectedOrLostReplicaPassOn() {
		Concurrently
			.run(List.of(TakeoverIT::rejectOwner, ownerAndLeader(Topology.WITNESS, "lost", Deployment::loseMachine)));
	}

	private static void rejectOwner() throws Exception {
		try (Deployment deployment = new Deployment("rejected", Topology.SEEDS, 3)) {
			Outage outage = new Outage(deployment);
			ClusterProcess owner = deployment.follower();
			outage.takeover("an owner is rejected for 10 s", owner,
					() -> Firewall.RESET.isolate(owner, deployment.without(owner)), Duration.ofSeconds(10),
					Outage.OWNER);
			ClusterProcess leader = deployment.leader();
			outage.takeover("the leader is rejected for 60 s", leader,
					() -> Firewall.RESET.isolate(leader, deployment.without(leader)), Duration.ofSeconds(60),
					Outage.LEADER);
		}
	}

	private static Executable ownerAndLeader(Topology topology, String state,
			BiFunction<Deployment, ClusterProcess, Fault> fault) {
		return () -> {
			try (Deployment deployment = new Deployment(state, topology, 3)) {
				Outage outage = new Outage(deployment);
				ClusterProcess owner = deployment.follower();
				outage.takeover("an owner is " + state, owner, () -> fault.apply(deployment, owner), Duration.ZERO,
						Outage.OWNER);
				ClusterProcess leader = deployment.leader();
				outage.takeover("the leader is " + state, leader, () -> fault.apply(deployment, leader), Duration.ZERO,
						Outage.LEADER);
			}
		};
	}

}
