package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

import io.clusterboot.system.Deployment.Topology;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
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

	@AutoClose
	private static Deployment seeds;

	@AutoClose
	private static Deployment witness;

	@BeforeAll
	static void create() throws Exception {
		seeds = new Deployment("takeover", Topology.SEEDS, 3);
		witness = new Deployment("takeover", Topology.WITNESS, 3);
	}

	@Test
	void keysOfAKilledReplicaPassOn() {
		Concurrently.run(List.of(ownerAndLeader(seeds, "killed", Deployment::kill),
				ownerAndLeader(witness, "killed", Deployment::kill)));
	}

	@Test
	void keysOfAFrozenReplicaPassOn() {
		Concurrently.run(List.of(ownerAndLeader(seeds, "frozen", Deployment::freeze),
				ownerAndLeader(witness, "frozen", Deployment::freeze)));
	}

	@Test
	void keysOfARejectedOrLostReplicaPassOn() {
		Concurrently.run(List.of(() -> rejectOwner(seeds), ownerAndLeader(witness, "lost", Deployment::loseMachine)));
	}

	private static void rejectOwner(Deployment deployment) {
		Outage outage = new Outage(deployment);
		ClusterProcess owner = deployment.follower();
		outage.takeover("an owner is rejected for 10 s", owner,
				() -> Firewall.RESET.isolate(owner, deployment.without(owner)), Duration.ofSeconds(10), Outage.OWNER);
		ClusterProcess leader = deployment.leader();
		outage.takeover("the leader is rejected for 60 s", leader,
				() -> Firewall.RESET.isolate(leader, deployment.without(leader)), Duration.ofSeconds(60),
				Outage.LEADER);
	}

	private static Executable ownerAndLeader(Deployment deployment, String state,
			BiFunction<Deployment, ClusterProcess, Fault> fault) {
		return () -> {
			Outage outage = new Outage(deployment);
			ClusterProcess owner = deployment.follower();
			outage.takeover("an owner is " + state, owner, () -> fault.apply(deployment, owner), Duration.ZERO,
					Outage.OWNER);
			ClusterProcess leader = deployment.leader();
			outage.takeover("the leader is " + state, leader, () -> fault.apply(deployment, leader), Duration.ZERO,
					Outage.LEADER);
		};
	}

}
