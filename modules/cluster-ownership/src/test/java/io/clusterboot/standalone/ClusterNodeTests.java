package io.clusterboot.standalone;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

import io.clusterboot.BindFailedException;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.MemberLeavingEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClusterNode}.
 */
class ClusterNodeTests {

	private static final NodeAddress ANY_PORT = new NodeAddress("127.0.0.1", 0);

	private static final String OLD_SECRET = "0123456789abcdef0123456789abcdef";

	private static final String NEW_SECRET = "fedcba9876543210fedcba9876543210";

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
				joined.get(Patience.SECONDS, TimeUnit.SECONDS);
				CompletableFuture<String> answer = second.messenger()
					.ask(first.cluster().self(), "greet", "Ann", Map.of(), String.class, Patience.LIMIT);
				assertThat(answer.get(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo("Hello Ann");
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
			granted.get(Patience.SECONDS, TimeUnit.SECONDS);
			first.messenger()
				.ask(second.cluster().self(), DefaultOwnership.DRAIN_HANDLER, "", Map.of(), String.class,
						Patience.LIMIT)
				.get(Patience.SECONDS, TimeUnit.SECONDS);
			assertThat(leaving).succeedsWithin(Patience.LIMIT);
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

	@Test
	void directWritesCanBeSwitchedOff() {
		ClusterSettings settings = ClusterSettings.builder().address(ANY_PORT).build();
		try (ClusterNode usual = ClusterNode.start(settings);
				ClusterNode without = ClusterNode.builder(settings).directWrites(false).start()) {
			assertThat(List.of(usual, without)).extracting("cluster.transport.sockets.hidden")
				.containsExactly(false, true);
		}
	}

	@Test
	@Tag("long")
	void nodesWithASecretFormAClusterThatAnotherNameCannotJoin() throws Exception {
		ClusterSettings open = ClusterSettings.builder().name("shop").address(ANY_PORT).bindHost("0.0.0.0").build();
		try (ClusterNode first = ClusterNode.builder(open).secret(OLD_SECRET, NEW_SECRET).start()) {
			ClusterSettings joining = open.toBuilder().seedNodes(List.of(first.cluster().self().address())).build();
			try (ClusterNode second = ClusterNode.builder(joining).secret(NEW_SECRET + "\n", OLD_SECRET).start();
					ClusterNode other = ClusterNode.builder(joining.toBuilder().name("bank").build())
						.secret(OLD_SECRET)
						.start()) {
				awaitState(second, (state) -> state.members().size() == 2);
				awaitState(other,
						(state) -> state.blockedBy().toString().contains("the secret or the cluster name differs"));
			}
		}
	}

	@Test
	void anUnfitSecretOrOneInAdditionToCertificatesIsRefused() {
		ClusterNode.Builder builder = ClusterNode.builder(Patience.settings().address(ANY_PORT).build());
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> builder.secret(OLD_SECRET, "short"))
			.withMessageContaining("acceptedSecrets: the secret has fewer than 32 characters");
		builder.secret(OLD_SECRET).tls(new KeyManager[0], new TrustManager[0]);
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(builder::start)
			.withMessageContaining("either secret(...) or tls(...)");
	}

	private static void awaitState(ClusterNode node, Predicate<ClusterState> condition) throws InterruptedException {
		long deadline = System.nanoTime() + Patience.LIMIT.toNanos();
		while (!condition.test(node.cluster().state()) && System.nanoTime() < deadline) {
			Thread.sleep(20);
		}
		assertThat(node.cluster().state()).matches(condition);
	}

	private static boolean isSelfUp(ClusterEvent event) {
		return event instanceof MemberUpEvent up && up.isSelf();
	}

}
