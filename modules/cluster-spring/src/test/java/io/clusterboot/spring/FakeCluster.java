package io.clusterboot.spring;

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
import io.clusterboot.ForeignCluster;
import io.clusterboot.Group;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.NotMemberException;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.Unreachability;

/**
 * {@link Cluster} whose state, events and results are set by a test.
 */
public final class FakeCluster implements Cluster {

	/** The address of this node. */
	public static final NodeAddress SELF = new NodeAddress("127.0.0.1", 7946);

	private final List<Consumer<? super ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

	private final List<String> commands = new CopyOnWriteArrayList<>();

	private volatile CompletableFuture<Void> left = CompletableFuture.completedFuture(null);

	private volatile CompletableFuture<Void> put = CompletableFuture.completedFuture(null);

	private volatile ClusterState state = ClusterState.outside("test", id(SELF), 0, List.of("no seed answered"));

	public static NodeId id(NodeAddress address) {
		return new NodeId(address, 1000 + address.port());
	}

	public static Member member(int port, MemberStatus status, String... roles) {
		return member(port, status, Map.of(), roles);
	}

	public static Member member(int port, MemberStatus status, Map<String, String> metadata, String... roles) {
		return Member.builder(id(SELF.withPort(port)))
			.status(status)
			.roles(roles)
			.upNumber(port - 7945)
			.appVersion("1.4.2")
			.metadata(metadata)
			.build();
	}

	/**
	 * Returns a state in which the first member is this node, the leader and the oldest
	 * member.
	 */
	public static ClusterState state(long view, Member... members) {
		return ClusterState.builder("test", members[0].id())
			.clusterId(new ClusterId(0x9f0c, 1))
			.view(view)
			.agreed(true)
			.members(List.of(members))
			.leader(members[0].id())
			.oldest(members[0].id())
			.roleLeaders(Map.of("web", members[0].id()))
			.build();
	}

	public static ClusterState withUnreachable(ClusterState state, List<Unreachability> unreachable,
			List<Unreachability> suspected) {
		return state.toBuilder()
			.agreed(false)
			.blockedBy(List.of("2 was not reached"))
			.unreachable(unreachable)
			.suspected(suspected)
			.build();
	}

	public static ClusterState withForeignClusters(ClusterState state, ForeignCluster... foreignClusters) {
		return state.toBuilder().foreignClusters(List.of(foreignClusters)).build();
	}

	public static ClusterState withGroup(ClusterState state, Group group) {
		return state.toBuilder()
			.leader(group.primary() ? state.leader() : null)
			.roleLeaders(group.primary() ? state.roleLeaders() : Map.of())
			.group(group)
			.build();
	}

	public FakeCluster show(ClusterState state) {
		this.state = state;
		return this;
	}

	/** Updates the state and notifies the listeners on the calling thread. */
	public void emit(ClusterEvent event) {
		this.state = event.state();
		this.listeners.forEach((listener) -> listener.accept(event));
	}

	public void leaveCompletesWith(CompletableFuture<Void> left) {
		this.left = left;
	}

	public List<String> commands() {
		return new ArrayList<>(this.commands);
	}

	@Override
	public ClusterState state() {
		return this.state;
	}

	@Override
	public CompletableFuture<Void> leave() {
		this.commands.add("leave");
		return this.left;
	}

	@Override
	public CompletableFuture<Void> leave(NodeAddress address) {
		return command("leave", address);
	}

	@Override
	public CompletableFuture<Void> down(NodeAddress address) {
		if (!this.state.isPrimary()) {
			return CompletableFuture.failedFuture(new NotPrimaryException("Only the primary group removes members"));
		}
		return command("down", address);
	}

	@Override
	public CompletableFuture<Void> takeOver() {
		if (this.state.clusterId() == null) {
			return CompletableFuture.failedFuture(new NotMemberException("This node is not a member of a cluster"));
		}
		this.commands.add("take over");
		return CompletableFuture.completedFuture(null);
	}

	private CompletableFuture<Void> command(String name, NodeAddress address) {
		if (this.state.member(address).isEmpty()) {
			return CompletableFuture.failedFuture(new NoSuchMemberException(address));
		}
		this.commands.add(name + " " + address);
		return CompletableFuture.completedFuture(null);
	}

	/** Sets the result of {@link #putMetadata}. */
	public void putMetadataCompletesWith(CompletableFuture<Void> put) {
		this.put = put;
	}

	@Override
	public CompletableFuture<Void> putMetadata(Map<String, String> entries) {
		this.commands.add("put " + new TreeMap<>(entries));
		return this.put;
	}

	@Override
	public CompletableFuture<Void> reportLoad(MemberLoad load) {
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

}
