package io.clusterboot.spring.test;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterException;
import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.Group;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.Unreachability;
import io.clusterboot.internal.publishing.StateDifference;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Cluster} for unit tests. This cluster has no network: the test adds and
 * removes members. Subscribers receive the same events as from a real cluster, on the
 * thread that makes the change.
 *
 * <pre class="code">
 * FakeCluster cluster = new FakeCluster();
 * Member worker = cluster.addMember("worker");
 * cluster.setLeader(worker);
 * assertThat(cluster.isLeader()).isFalse();
 * </pre>
 *
 * Initially, this member is the only member and the leader. The class is thread-safe,
 * because an application with topics changes its metadata in the background.
 * <p>
 * As a bean, a {@code FakeCluster} replaces the real cluster, and {@code @EventListener}
 * methods receive its events. {@code @OnOneMember} then has no effect, so the annotated
 * methods run as plain Spring would run them. Cluster-wide events and messages on topics
 * reach only the test's application context.
 */
public final class FakeCluster implements Cluster {

	private static final String HOST = "10.0.0.1";

	private static final int PORT = 7946;

	private final List<Consumer<? super ClusterEvent>> subscribers = new CopyOnWriteArrayList<>();

	private final Map<NodeId, Member> members = new TreeMap<>();

	private final NodeId self;

	private int started;

	private boolean primary = true;

	private @Nullable NodeId leader;

	private volatile ClusterState state;

	/**
	 * Creates a cluster that has only this member.
	 * @param roles the roles of this member
	 */
	public FakeCluster(String... roles) {
		this.self = put(roles).id();
		this.leader = this.self;
		this.state = nextState(0);
	}

	/**
	 * Adds another member, which is UP.
	 * @param roles the roles of the member
	 * @return the member
	 */
	public Member addMember(String... roles) {
		synchronized (this.members) {
			Member member = put(roles);
			publish();
			return member;
		}
	}

	private Member put(String... roles) {
		this.started++;
		NodeId id = new NodeId(new NodeAddress(HOST, PORT + this.started - 1), this.started);
		Member member = Member.builder(id).status(MemberStatus.UP).roles(roles).upNumber(this.started).build();
		this.members.put(id, member);
		return member;
	}

	/**
	 * Changes a member, for example its status or its metadata.
	 * @param member the member
	 * @param change a function that changes the member's builder
	 * @return the changed member
	 */
	public Member updateMember(Member member, UnaryOperator<Member.Builder> change) {
		synchronized (this.members) {
			Member changed = change.apply(require(member.address()).toBuilder()).build();
			this.members.put(member.id(), changed);
			publish();
			return changed;
		}
	}

	/**
	 * Removes a member. If that member was the leader, another member becomes the leader.
	 * @param member the member
	 */
	public void removeMember(Member member) {
		synchronized (this.members) {
			this.members.remove(require(member.address()).id());
			publish();
		}
	}

	/**
	 * Makes a member the leader.
	 * @param member the new leader
	 */
	public void setLeader(Member member) {
		synchronized (this.members) {
			this.leader = require(member.address()).id();
			publish();
		}
	}

	/**
	 * Sets whether this member is in the primary group. If not, there are no leaders.
	 * @param primary true for the primary group
	 */
	public void setPrimary(boolean primary) {
		synchronized (this.members) {
			this.primary = primary;
			publish();
		}
	}

	private Member require(NodeAddress address) {
		return this.members.values()
			.stream()
			.filter((member) -> member.address().equals(address))
			.findFirst()
			.orElseThrow(() -> new NoSuchMemberException(address));
	}

	private void publish() {
		ClusterState before = this.state;
		this.state = nextState(before.view() + 1);
		StateDifference.between(before, this.state)
			.forEach((event) -> this.subscribers.forEach((subscriber) -> subscriber.accept(event)));
	}

	private ClusterState nextState(long view) {
		if (!this.members.containsKey(this.self)) {
			return ClusterState.outside("test", this.self, view, List.of());
		}
		List<Member> candidates = this.members.values()
			.stream()
			.filter((member) -> member.status() == MemberStatus.UP && member.reachable())
			.toList();
		if (candidates.stream().noneMatch((member) -> member.id().equals(this.leader))) {
			this.leader = candidates.isEmpty() ? null : candidates.get(0).id();
		}
		Map<String, NodeId> roleLeaders = new TreeMap<>();
		candidates.forEach((member) -> member.roles().forEach((role) -> roleLeaders.putIfAbsent(role, member.id())));
		List<Unreachability> unreachable = this.members.values()
			.stream()
			.filter((member) -> !member.reachable())
			.map((member) -> new Unreachability(member.id(), List.of(this.self), Evidence.UNREACHABLE))
			.toList();
		return ClusterState.builder("test", this.self)
			.clusterId(new ClusterId(1, 1))
			.view(view)
			.agreed(unreachable.isEmpty())
			.members(new ArrayList<>(this.members.values()))
			.unreachable(unreachable)
			.leader(this.primary ? this.leader : null)
			.oldest(this.members.values().stream().min(Comparator.comparingInt(Member::upNumber)).map(Member::id).get())
			.roleLeaders(this.primary ? roleLeaders : Map.of())
			.group(new Group(this.primary, List.of(), null, Map.of()))
			.build();
	}

	@Override
	public ClusterState state() {
		return this.state;
	}

	@Override
	public CompletableFuture<Void> takeOver() {
		return perform(() -> setPrimary(true));
	}

	@Override
	public CompletableFuture<Void> leave() {
		return leave(this.self.address());
	}

	@Override
	public CompletableFuture<Void> leave(NodeAddress address) {
		return perform(() -> removeMember(require(address)));
	}

	@Override
	public CompletableFuture<Void> down(NodeAddress address) {
		return perform(() -> {
			if (!this.primary) {
				throw new NotPrimaryException("This member is not in the primary group, which alone removes members");
			}
			removeMember(require(address));
		});
	}

	@Override
	public CompletableFuture<Void> putMetadata(Map<String, String> entries) {
		return perform(() -> updateMember(require(this.self.address()), (member) -> {
			Map<String, String> metadata = new TreeMap<>(require(this.self.address()).metadata());
			metadata.putAll(entries);
			return member.metadata(metadata);
		}));
	}

	@Override
	public CompletableFuture<Void> reportLoad(MemberLoad load) {
		return perform(() -> updateMember(require(this.self.address()), (member) -> member.load(load)));
	}

	private CompletableFuture<Void> perform(Runnable command) {
		synchronized (this.members) {
			try {
				command.run();
				return CompletableFuture.completedFuture(null);
			}
			catch (ClusterException ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		synchronized (this.members) {
			ClusterState nothing = ClusterState.outside(this.state.name(), this.self, 0, List.of());
			StateDifference.between(nothing, this.state).forEach(listener);
			this.subscribers.add(listener);
			return () -> this.subscribers.remove(listener);
		}
	}

}
