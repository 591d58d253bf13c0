package io.clusterboot.standalone;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.BindFailedException;
import io.clusterboot.ClusterEvent;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.MemberLeavingEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClusterNode}.
 */
class ClusterNodeTests {

	private static final NodeAddress ANY_PORT = new NodeAddress("127.0.0.1", 0);

	@Test
	void aSecondNodeJoinsAndAsksTheFirstNode() throws Exception {
		try (ClusterNode first = Orders.start(ANY_PORT, List.of())) {
			NodeAddress seedNode = first.cluster().self().address();
			try (ClusterNode second = Orders.start(ANY_PORT, List.of(seedNode))) {
				CompletableFuture<Void> joined = new CompletableFuture<>();
				second.cluster().subscribe((event) -> {
					if (isSelfUp(event)) {
						joined.complete(null);
					}
				});
				joined.get(30, TimeUnit.SECONDS);
				CompletableFuture<String> answer = second.messenger()
					.ask(first.cluster().self(), "greet", "Ann", Map.of(), String.class, Duration.ofSeconds(20));
				assertThat(answer.get(30, TimeUnit.SECONDS)).isEqualTo("Hello Ann");
			}
			assertThat(first.cluster().state().members())
				.noneMatch((member) -> !member.address().equals(seedNode) && member.status() == MemberStatus.UP);
		}
	}

	@Test
	void aDrainedNodeEndsItsWorkBeforeItLeaves() throws Exception {
		try (ClusterNode first = Orders.start(ANY_PORT, List.of());
				ClusterNode second = Orders.start(ANY_PORT, List.of(first.cluster().self().address()))) {
			CompletableFuture<Void> granted = new CompletableFuture<>();
			CompletableFuture<MemberStatus> statusAtTheEndOfTheWork = new CompletableFuture<>();
			CompletableFuture<Void> leaving = new CompletableFuture<>();
			second.cluster().subscribe((event) -> {
				if (event instanceof MemberLeavingEvent leave && leave.isSelf()) {
					leaving.complete(null);
				}
			});
			second.ownership().claim("import", new KeyOwner() {

				@Override
				public void onGranted(KeyClaim claim) {
					granted.complete(null);
				}

				@Override
				public void onRevoked(KeyClaim claim) {
					statusAtTheEndOfTheWork.complete(second.cluster().state().selfMember().orElseThrow().status());
				}

			});
			granted.get(30, TimeUnit.SECONDS);
			first.messenger()
				.ask(second.cluster().self(), DefaultOwnership.DRAIN_HANDLER, "", Map.of(), String.class,
						Duration.ofSeconds(20))
				.get(30, TimeUnit.SECONDS);
			assertThat(leaving).succeedsWithin(Duration.ofSeconds(30));
			assertThat(statusAtTheEndOfTheWork.getNow(null)).isIn(MemberStatus.JOINING, MemberStatus.UP);
		}
	}

	@Test
	void startFailsIfThePortIsInUse() {
		ClusterSettings settings = ClusterSettings.builder().address(ANY_PORT).build();
		try (ClusterNode node = ClusterNode.start(settings)) {
			ClusterSettings taken = settings.toBuilder().address(node.cluster().self().address()).build();
			assertThatExceptionOfType(BindFailedException.class).isThrownBy(() -> ClusterNode.start(taken));
		}
	}

	@Test
	void startFailsWithoutTlsIfOtherMachinesCanReachTheNode() {
		ClusterSettings settings = ClusterSettings.builder().address(ANY_PORT).bindHost("0.0.0.0").build();
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> ClusterNode.start(settings))
			.withMessageContaining("insecure()");
		ClusterNode.builder(settings).insecure().start().close();
	}

	private static boolean isSelfUp(ClusterEvent event) {
		return event instanceof MemberUpEvent up && up.isSelf();
	}

}
