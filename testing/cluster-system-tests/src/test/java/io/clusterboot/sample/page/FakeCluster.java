package io.clusterboot.sample.page;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.Group;
import io.clusterboot.HistoryEntry;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;

/**
 * A {@link Cluster} whose members are set by a test. This node has port 7001. The first
 * member that is UP is the leader and the oldest one.
 */
final class FakeCluster implements Cluster, NodeServices.Provider {

	private static final ClusterState OUTSIDE = ClusterState.outside("shop", id(7001), 0,
			List.of("no seed node has answered"));

	private final NodeServices services = new NodeServices(new Watchdog());

	private final Map<Integer, Member> members = new TreeMap<>();

	private final List<HistoryEntry> history = new CopyOnWriteArrayList<>();

	private boolean primary = true;

	private List<String> blockedBy = List.of();

	private volatile ClusterState state = OUTSIDE;

	static NodeId id(int port) {
		return new NodeId(new NodeAddress("127.0.0.1", port), 1_000_000L + port);
	}

	/**
	 * Adds or replaces a member of the next state.
	 * @return the member
	 */
	Member put(int port, MemberStatus status, String... roles) {
		int upNumber = (status == MemberStatus.JOINING) ? 0 : port - 7000;
		Member member = Member.builder(id(port))
			.status(status)
			.roles(roles)
			.upNumber(upNumber)
			.appVersion("1.4.2")
			.metadata(Map.of("http-port", String.valueOf(port + 1000)))
			.build();
		this.members.put(port, member);
		return member;
	}

	Member unreachable(int port) {
		Member member = member(port);
		Member unreachable = member.toBuilder().reachable(false).build();
		this.members.put(port, unreachable);
		return unreachable;
	}

	void metadata(int port, Map<String, String> metadata) {
		this.members.put(port, member(port).toBuilder().metadata(metadata).build());
	}

	Member remove(int port) {
		Member member = member(port);
		this.members.remove(port);
		return member;
	}

	/** Returns to the state before the first test. */
	void reset() {
		this.members.clear();
		this.history.clear();
		this.primary = true;
		this.blockedBy = List.of();
		this.state = OUTSIDE;
	}

	void notPrimary() {
		this.primary = false;
	}

	void blockedBy(String... reasons) {
		this.blockedBy = List.of(reasons);
	}

	/**
	 * Publishes the next state.
	 * @return the next state
	 */
	ClusterState publish() {
		List<Member> list = new ArrayList<>(this.members.values());
		List<Member> up = list.stream().filter((member) -> member.status() == MemberStatus.UP).toList();
		NodeId leader = up.isEmpty() ? null : up.get(0).id();
		Map<String, NodeId> roleLeaders = new TreeMap<>();
		up.forEach((member) -> member.roles().forEach((role) -> roleLeaders.putIfAbsent(role, member.id())));
		List<Unreachability> unreachable = list.stream()
			.filter((member) -> !member.reachable())
			.map((member) -> new Unreachability(member.id(), List.of(id(7001)), Evidence.CRASHED))
			.toList();
		this.state = ClusterState.builder("shop", id(7001))
			.clusterId(new ClusterId(1, 2))
			.view(this.state.view() + 1)
			.agreed(this.blockedBy.isEmpty())
			.blockedBy(this.blockedBy)
			.members(list)
			.unreachable(unreachable)
			.leader(this.primary ? leader : null)
			.oldest(leader)
			.roleLeaders(this.primary ? roleLeaders : Map.of())
			.group(new Group(this.primary, List.of(), null, Map.of()))
			.build();
		return this.state;
	}

	void show(ClusterState state) {
		this.state = state;
	}

	private Member member(int port) {
		Member member = this.members.get(port);
		if (member == null) {
			throw new IllegalArgumentException("No member at port " + port);
		}
		return member;
	}

	@Override
	public NodeServices services() {
		return this.services;
	}

	@Override
	public ClusterState state() {
		return this.state;
	}

	@Override
	public CompletableFuture<Void> takeOver() {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletableFuture<Void> leave() {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletableFuture<Void> leave(NodeAddress address) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletableFuture<Void> down(NodeAddress address) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletableFuture<Void> putMetadata(Map<String, String> entries) {
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Void> reportLoad(MemberLoad load) {
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		return () -> {
		};
	}

	@Override
	public Subscription observe(Consumer<? super ClusterEvent> observer) {
		return subscribe(observer);
	}

	void record(String type, String message) {
		this.history.add(new HistoryEntry(Instant.now(), type, "", message, id(7001).address()));
	}

	@Override
	public List<HistoryEntry> history() {
		return this.history;
	}

}
