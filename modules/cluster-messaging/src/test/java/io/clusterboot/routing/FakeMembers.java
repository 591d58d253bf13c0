package io.clusterboot.routing;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Cluster} whose members are set by a test. This node has the number 0, and is
 * not a member until it is added.
 */
final class FakeMembers implements Cluster, NodeServices.Provider {

	static final String ROLE = "worker";

	private static final ClusterId CLUSTER_ID = new ClusterId(1, 1);

	private final SortedMap<NodeId, Member> members = new TreeMap<>();

	private final List<Consumer<? super ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

	private final NodeServices services = new NodeServices(new Watchdog());

	private long view;

	private ClusterState state = createState();

	/** Returns the id of a member. */
	static NodeId id(int number) {
		return new NodeId(new NodeAddress("10.0." + number / 250 + "." + (1 + number % 250), 7946), 1);
	}

	/** Returns the number of a member. */
	static int number(NodeId id) {
		String[] parts = id.address().host().split("\\.");
		return 250 * Integer.parseInt(parts[2]) + Integer.parseInt(parts[3]) - 1;
	}

	/** Adds reachable UP members with the role. */
	FakeMembers up(int... numbers) {
		Arrays.stream(numbers).forEach((number) -> put(member(number, ROLE)));
		return publish();
	}

	/** Adds a reachable UP member with other roles, or none. */
	FakeMembers upWith(int number, String... roles) {
		put(member(number, roles));
		return publish();
	}

	private static Member member(int number, String... roles) {
		return Member.builder(id(number)).roles(roles).upNumber(number + 1).build();
	}

	FakeMembers status(int number, MemberStatus status) {
		return change(number, (member) -> member.toBuilder().status(status).build());
	}

	FakeMembers reachable(int number, boolean reachable) {
		return change(number, (member) -> member.toBuilder().reachable(reachable).build());
	}

	void standby(int number, boolean standby) {
		Member before = this.members.get(id(number));
		Member after = before.toBuilder().metadata(Map.of(Member.STANDBY_KEY, String.valueOf(standby))).build();
		put(after);
		this.state = createState();
		this.listeners
			.forEach((listener) -> listener.accept(new MetadataChangedEvent(after, before.metadata(), this.state)));
	}

	FakeMembers metadata(int number, Map<String, String> metadata) {
		return change(number, (member) -> member.toBuilder().metadata(metadata).build());
	}

	FakeMembers load(int number, MemberLoad load) {
		return change(number, (member) -> member.toBuilder().load(load).build());
	}

	FakeMembers remove(int number) {
		this.members.remove(id(number));
		return publish();
	}

	/** Changes the status in the state, but does not publish an event yet. */
	FakeMembers statusWithoutEvent(int number, MemberStatus status) {
		List<Consumer<? super ClusterEvent>> subscribed = List.copyOf(this.listeners);
		this.listeners.clear();
		status(number, status);
		this.listeners.addAll(subscribed);
		return this;
	}

	int subscribers() {
		return this.listeners.size();
	}

	private FakeMembers change(int number, UnaryOperator<Member> change) {
		this.members.computeIfPresent(id(number), (id, member) -> change.apply(member));
		return publish();
	}

	private void put(Member member) {
		this.members.put(member.id(), member);
	}

	private FakeMembers publish() {
		this.view++;
		this.state = createState();
		Member any = this.members.isEmpty() ? member(0) : this.members.get(this.members.firstKey());
		this.listeners.forEach((listener) -> listener.accept(new MemberUpEvent(any, null, this.state)));
		return this;
	}

	private ClusterState createState() {
		return ClusterState.builder("test", id(0))
			.clusterId(CLUSTER_ID)
			.view(this.view)
			.agreed(true)
			.members(List.copyOf(this.members.values()))
			.build();
	}

	@Override
	public NodeServices services() {
		return this.services;
	}

	@Override
	public Subscription observe(Consumer<? super ClusterEvent> observer) {
		return subscribe(observer);
	}

	@Override
	public ClusterState state() {
		return this.state;
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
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
	public CompletableFuture<Void> leave(@Nullable NodeAddress address) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletableFuture<Void> down(@Nullable NodeAddress address) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletableFuture<Void> putMetadata(Map<String, String> entries) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletableFuture<Void> reportLoad(MemberLoad load) {
		throw new UnsupportedOperationException();
	}

}
