package io.clusterboot.system;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Restarts the hosts of a {@link Bank} under a leader of the release, which knows no
 * entities. {@code .ci/run} runs it in one turn only.
 */
class ReleasedLeaderIT {

	private static final String NAME = "accounts-released";

	private static final int DEPOSITS_PER_SECOND = 100;

	@Test
	void rollingRestartOfHostsFailsNoCall(@TempDir Path directory) throws Exception {
		try (PostgresServer server = PostgresServer.start().orElseThrow();
				Fleet released = new Fleet(List.of(new Shop(directory).node(NAME, Build.RELEASED)));
				Fleet hosts = new Fleet(Bank.replicas(NAME, 2, server.url(), directory))) {
			Bank bank = new Bank(NAME, hosts.nodes(), server.url(), DEPOSITS_PER_SECOND);
			ClusterProcess leader = released.node(0).withSeeds(released.nodes());
			released.startAndAgree();
			hosts.nodes().forEach((host) -> host.withSeeds(released.nodes()).start());
			awaitLeader(hosts, leader);
			bank.open(hosts.nodes());
			for (ClusterProcess host : hosts.nodes()) {
				bank.terminate(host, hosts.without(host));
				host.start();
				awaitLeader(hosts, leader);
				bank.depositFrom(hosts.nodes());
			}
			bank.awaitRebalance(hosts.node(1));
			bank.audit(hosts.nodes());
			bank.assertNoneFailedSince(Instant.EPOCH);
			assertThat(leader.log()).filteredOn(Pattern.compile("(WARN|ERROR) .*(?i:shard|entit)").asPredicate())
				.as("warnings of the leader about entities")
				.isEmpty();
		}
	}

	private static void awaitLeader(Fleet hosts, ClusterProcess leader) {
		hosts.await(hosts.nodes(), Deployment.TIMEOUT, "one cluster under " + leader,
				(report) -> report.isComplete(3) && report.leader().equals(leader.address()));
	}

}
