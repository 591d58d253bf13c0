package io.clusterboot.ownership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.standalone.ClusterNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests locks while the witness still has the lease of a cluster that has crashed. */
@Tag("slow")
class FormerLeaderTests {

	private volatile Duration left = Duration.ofSeconds(47);

	private volatile List<NodeAddress> addresses = List.of();

	@Test
	void eachMemberRefusesOnlyTheAttemptsThatCannotSucceed() {
		try (ClusterNode first = start(); ClusterNode second = start()) {
			this.addresses = List.of(first.cluster().self().address(), second.cluster().self().address());
			CompletableFuture<?> patient = second.locks().acquireAsync("patient", Duration.ofMinutes(2));
			CompletableFuture<?> early = second.locks().acquireAsync("early", Duration.ofSeconds(40));
			assertThat(early).failsWithin(Duration.ofSeconds(20))
				.withThrowableThat()
				.withMessageContaining("the former leader's lease ends in");
			TestNodes.await("both know of one candidate", () -> {
				KeyDelay one = ClusterRuntime.of(first.cluster()).map(ClusterRuntime::keyDelay).orElse(null);
				KeyDelay other = ClusterRuntime.of(second.cluster()).map(ClusterRuntime::keyDelay).orElse(null);
				return one != null && other != null && one.source().equals(other.source());
			});
			assertRefused(first, "the former leader's lease ends in 4");
			assertRefused(second, "the former leader's lease ends in 4");
			this.left = Duration.ZERO;
			TestNodes.await("the leader waits", () -> second.cluster().state().leader() != null
					&& ClusterRuntime.of(second.cluster()).map(ClusterRuntime::keyDelay).orElse(null) != null);
			assertRefused(second, "the leases of former owners end in");
			assertThat(patient).isNotDone();
		}
	}

	private static void assertRefused(ClusterNode node, String cause) {
		long begun = System.nanoTime();
		assertThatThrownBy(() -> node.locks().acquire("stock", Duration.ofSeconds(3)))
			.hasMessageStartingWith("Lock 'stock' was not acquired, because " + cause);
		assertThat(Duration.ofNanos(System.nanoTime() - begun)).isBetween(Duration.ofMillis(100),
				Duration.ofSeconds(2));
	}

	private ClusterNode start() {
		return ClusterNode
			.builder(ClusterSettings.builder()
				.name("crashed")
				.address(new NodeAddress("127.0.0.1", 0))
				.contactPoints(List.of(() -> this.addresses))
				.quorum(QuorumSettings.builder().mode(QuorumMode.WITNESS).build())
				.shutdownTimeout(Duration.ZERO)
				.formationTimeout(Duration.ofSeconds(1))
				.build())
			.leaseStore(new TakenStore())
			.start();
	}

	private final class TakenStore implements DeputyLeaseStore {

		@Override
		public Optional<Reading> read(String name) {
			return Optional.of(new Reading("7", "former leader", 1, 7, List.of("former deputy"),
					Duration.ofSeconds(-10), FormerLeaderTests.this.left, 1000, false));
		}

		@Override
		public OptionalLong take(String name, String revision, Entry entry) {
			return OptionalLong.of(2);
		}

		@Override
		public OptionalLong acquire(String name, NodeId owner, Duration validity) {
			return OptionalLong.empty();
		}

		@Override
		public boolean renew(String name, long token, Entry entry) {
			return true;
		}

		@Override
		public void release(String name, NodeId holder, long token, boolean keysFree) {
		}

		@Override
		public void release(String name, long token) {
		}

	}

}
