package io.clusterboot.grpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.DowningSettings;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests gRPC calls to members by role, with real nodes and real gRPC servers.
 */
@Tag("slow")
class CallsByRoleTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	/**
	 * The number of calls in a round. Each member in the rotation answers some of them.
	 */
	private static final int ROUNDS = 12;

	private final List<AutoCloseable> resources = new ArrayList<>();

	private final ClusterRuntime caller = node(List.of(), Set.of("web"));

	private final ClusterNameResolverProvider provider = new ClusterNameResolverProvider(this.caller);

	@BeforeEach
	void register() {
		this.provider.register();
	}

	@AfterEach
	void close() throws Exception {
		this.provider.close();
		for (int i = this.resources.size() - 1; i >= 0; i--) {
			this.resources.get(i).close();
		}
	}

	@Test
	void callsAreSpreadOverTheMembersWithTheRole() {
		this.caller.join();
		member("one", "pricing");
		member("two", "pricing");
		member("three", "billing");
		awaitServedBy("cluster:///pricing", "one", "two");
		awaitServedBy("cluster:///billing", "three");
	}

	@Test
	void aTargetWithoutARoleIncludesAllMembersAndThisNode() {
		this.caller.join();
		announce(this.caller, serve("caller"));
		member("one", "pricing");
		member("two", "billing");
		awaitServedBy("cluster:///", "caller", "one", "two");
	}

	@Test
	void aMemberThatJoinsGetsCallsOnAnOpenChannel() {
		this.caller.join();
		member("one", "pricing");
		WhoAmI.Stub stub = stub("cluster:///pricing");
		awaitServedBy(stub, "one");
		member("two", "pricing");
		awaitServedBy(stub, "one", "two");
	}

	@Test
	void aMemberGetsCallsOnceItPublishesItsPort() {
		this.caller.join();
		member("one", "pricing");
		ClusterRuntime silent = node(seeds(), Set.of("pricing"));
		silent.join();
		awaitUp(silent);
		WhoAmI.Stub stub = stub("cluster:///pricing");
		awaitServedBy(stub, "one");
		announce(silent, serve("silent"));
		awaitServedBy(stub, "one", "silent");
	}

	@Test
	void aLeavingMemberGetsNoNewCallsAndCompletesPendingOnes() {
		this.caller.join();
		member("one", "pricing");
		WhoAmI.Stub stub = stub("cluster:///pricing");
		awaitServedBy(stub, "one");
		WhoAmI leavingServer = serve("leaving");
		ClusterRuntime leaving = node(seeds(), Set.of("pricing"));
		leaving.join();
		announce(leaving, leavingServer);
		awaitServedBy(stub, "one", "leaving");
		CompletableFuture<String> underWay = slowCall(stub, leavingServer);
		leaving.leave();
		awaitServedBy(stub, "one");
		assertNoLongerCalled(leavingServer, stub);
		leavingServer.answerSlowCalls();
		assertThat(underWay).succeedsWithin(TIMEOUT).isEqualTo("leaving");
	}

	@Test
	void callsFailAfterTheLastMemberLeavesUntilAnotherMemberJoins() {
		this.caller.join();
		WhoAmI server = serve("last");
		ClusterRuntime last = node(seeds(), Set.of("pricing"));
		last.join();
		announce(last, server);
		WhoAmI.Stub stub = stub("cluster:///pricing");
		awaitServedBy(stub, "last");
		last.leave();
		awaitFailure(stub, "cluster:///pricing: there is no reachable UP or WEAKLY_UP member with the role 'pricing'");
		int calls = server.calls();
		assertFails(stub);
		assertThat(server.calls()).isEqualTo(calls);
		member("next", "pricing");
		awaitServedBy(stub, "next");
	}

	@Test
	void anUnreachableMemberGetsNoCallsAlthoughItsServerStillRuns() {
		this.caller.join();
		member("one", "pricing");
		WhoAmI server = serve("unreachable");
		ClusterRuntime unreachable = node(seeds(), Set.of("pricing"));
		unreachable.join();
		announce(unreachable, server);
		WhoAmI.Stub stub = stub("cluster:///pricing");
		awaitServedBy(stub, "one", "unreachable");
		unreachable.close();
		await("unreachable", () -> !this.caller.state().unreachable().isEmpty());
		awaitServedBy(stub, "one");
		assertNoLongerCalled(server, stub);
	}

	@Test
	void callsFailWithInstructionsIfNoMemberPublishesItsPort() {
		this.caller.join();
		ClusterRuntime silent = node(seeds(), Set.of("pricing"));
		silent.join();
		awaitUp(silent);
		awaitFailure(stub("cluster:///pricing"),
				"no reachable UP or WEAKLY_UP member with the role 'pricing' (found: 1) has the port of its gRPC server in its"
						+ " metadata. Set it as 'grpc-port' with the property"
						+ " clusterboot.metadata.grpc-port or Cluster.putMetadata");
	}

	@Test
	void aMemberGetsCallsOnlyWhileItIsReady() {
		this.caller.join();
		announce(this.caller, serve("caller"));
		WhoAmI.Stub stub = stub("cluster:///WEB");
		awaitServedBy(stub, "caller");
		assertThat(this.caller.putMetadata(Map.of("clusterboot.ready", "false"))).succeedsWithin(TIMEOUT);
		awaitFailure(stub, this.caller.self().address() + " is not ready");
		assertThat(this.caller.putMetadata(Map.of("clusterboot.ready", "true"))).succeedsWithin(TIMEOUT);
		awaitServedBy(stub, "caller");
	}

	@Test
	void aCallWaitsWhileItsNodeJoins() {
		this.caller.join();
		announce(this.caller, serve("caller"));
		this.caller.suspend();
		CompletableFuture<String> answer;
		try {
			ClusterRuntime starting = node(seeds(), Set.of());
			starting.join();
			WhoAmI.Stub stub = stub(starting, "cluster:///web");
			answer = CompletableFuture.supplyAsync(() -> stub.who(""));
			assertThat(answer).failsWithin(Duration.ofMillis(300)).withThrowableOfType(TimeoutException.class);
		}
		finally {
			this.caller.resume();
		}
		assertThat(answer).succeedsWithin(TIMEOUT).isEqualTo("caller");
	}

	@Test
	void callsOutsideAClusterFailAtOnceUnlessTheyWaitForReady() {
		WhoAmI.Stub stub = stub("cluster:///");
		awaitFailure(stub, "this node is not a member of a cluster");
		CompletableFuture<String> waiting = CompletableFuture
			.supplyAsync(() -> stub.withWaitForReady().withDeadlineAfter(30, TimeUnit.SECONDS).who(""));
		this.caller.join();
		announce(this.caller, serve("caller"));
		assertThat(waiting).succeedsWithin(TIMEOUT).isEqualTo("caller");
	}

	@Test
	void channelsOfTwoNodesInOneProcessCallTheirOwnClusters() {
		this.caller.join();
		announce(this.caller, serve("caller"));
		ClusterRuntime other = node(List.of(), Set.of());
		other.join();
		announce(other, serve("other"));
		awaitServedBy("cluster:///", "caller");
		awaitServedBy(stub(other, "cluster:///"), "other");
	}

	@Test
	void rejectsATargetWithoutThreeSlashes() {
		for (String target : List.of("cluster://pricing", "cluster:pricing", "cluster://host/pricing")) {
			assertThatIllegalArgumentException().isThrownBy(() -> ManagedChannelBuilder.forTarget(target).build())
				.withMessageContaining("write cluster:///role, with three slashes");
		}
	}

	private WhoAmI member(String name, String role) {
		ClusterRuntime node = node(seeds(), Set.of(role));
		node.join();
		WhoAmI server = serve(name);
		announce(node, server);
		return server;
	}

	private WhoAmI serve(String name) {
		WhoAmI server = new WhoAmI(name);
		this.resources.add(server);
		return server;
	}

	private void announce(ClusterRuntime node, WhoAmI server) {
		awaitUp(node);
		assertThat(node.putMetadata(Map.of(ClusterNameResolverProvider.PORT, String.valueOf(server.port()))))
			.succeedsWithin(TIMEOUT);
	}

	private void awaitUp(ClusterRuntime node) {
		await("UP", () -> node.state().selfMember().map(Member::status).filter(MemberStatus.UP::equals).isPresent());
		if (node.state().members().size() > 1) {
			await("known to the caller", () -> this.caller.state().member(node.self()).isPresent());
		}
	}

	private List<NodeAddress> seeds() {
		return List.of(this.caller.self().address());
	}

	private ClusterRuntime node(List<NodeAddress> seeds, Set<String> roles) {
		GrpcTransport transport = new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		});
		ClusterRuntime node = new ClusterRuntime(ClusterSettings.builder()
			.address(new NodeAddress("127.0.0.1", 0))
			.roles(roles)
			.seedNodes(seeds)
			.downing(DowningSettings.builder()
				.stableAfter(Duration.ofHours(1))
				.crashStableAfter(Duration.ofHours(1))
				.build())
			.build(), transport);
		node.bind();
		this.resources.add(node);
		return node;
	}

	private WhoAmI.Stub stub(String target) {
		return stub(ManagedChannelBuilder.forTarget(target));
	}

	private WhoAmI.Stub stub(Cluster cluster, String target) {
		return stub(ManagedChannelBuilder.forTarget(target)
			.setNameResolverArg(ClusterNameResolverProvider.CLUSTER, cluster));
	}

	private WhoAmI.Stub stub(ManagedChannelBuilder<?> builder) {
		ManagedChannel channel = builder.usePlaintext().build();
		this.resources.add(channel::shutdownNow);
		return new WhoAmI.Stub(channel);
	}

	/** Calls until the server receives a call and keeps it pending. */
	private static CompletableFuture<String> slowCall(WhoAmI.Stub stub, WhoAmI server) {
		CompletableFuture<String> call = CompletableFuture.supplyAsync(() -> {
			String answer = "";
			while (!answer.equals(server.name())) {
				answer = stub.who(server.name());
			}
			return answer;
		});
		server.awaitSlowCall();
		return call;
	}

	private void assertNoLongerCalled(WhoAmI server, WhoAmI.Stub stub) {
		int calls = server.calls();
		for (int i = 0; i < ROUNDS; i++) {
			stub.who("");
		}
		assertThat(server.calls()).isEqualTo(calls);
	}

	private static void assertFails(WhoAmI.Stub stub) {
		for (int i = 0; i < ROUNDS; i++) {
			assertThatExceptionOfType(StatusRuntimeException.class).isThrownBy(() -> stub.who(""));
		}
	}

	private void awaitServedBy(String target, String... names) {
		awaitServedBy(stub(target), names);
	}

	/** Waits until exactly these servers answer a round of calls. */
	private static void awaitServedBy(WhoAmI.Stub stub, String... names) {
		await("served by " + List.of(names), () -> {
			Set<String> answers = new TreeSet<>();
			for (int i = 0; i < ROUNDS; i++) {
				try {
					answers.add(stub.withDeadlineAfter(10, TimeUnit.SECONDS).who(""));
				}
				catch (StatusRuntimeException ex) {
					answers.add("failure");
				}
			}
			return answers.equals(Set.of(names));
		});
	}

	private static void awaitFailure(WhoAmI.Stub stub, String message) {
		await("failing with " + message, () -> {
			try {
				stub.withDeadlineAfter(10, TimeUnit.SECONDS).who("");
				return false;
			}
			catch (StatusRuntimeException ex) {
				return ex.getStatus().getCode() == io.grpc.Status.Code.UNAVAILABLE
						&& String.valueOf(ex.getMessage()).contains(message);
			}
		});
	}

	private static void await(String what, BooleanSupplier condition) {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - deadline > 0) {
				throw new AssertionError("Not within " + TIMEOUT.toSeconds() + " s: " + what);
			}
			try {
				Thread.sleep(10);
			}
			catch (InterruptedException ex) {
				throw new AssertionError(ex);
			}
		}
	}

}
