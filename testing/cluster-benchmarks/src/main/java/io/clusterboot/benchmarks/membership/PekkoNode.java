package io.clusterboot.benchmarks.membership;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.clusterboot.benchmarks.local.LoopbackPekko;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/**
 * A node of Pekko with the default settings, and the split brain resolver that its manual
 * recommends. Without a resolver, Pekko never removes an unreachable member.
 */
final class PekkoNode implements Node {

	/** The second setting lets {@link #close()} stop the node without leaving. */
	private static final String SETTINGS = """
			pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
			pekko.coordinated-shutdown.run-by-actor-system-terminate = off
			""";

	private final AtomicLong alarms = new AtomicLong();

	private final ActorSystem system;

	private final Cluster cluster;

	PekkoNode(int port, int seedPort) {
		this.system = LoopbackPekko.start(port, seedPort, SETTINGS);
		this.cluster = Cluster.get(this.system);
		this.cluster.subscribe(this.system.actorOf(Props.create(Listener.class, () -> new Listener(this.alarms))),
				ClusterEvent.initialStateAsEvents(), ClusterEvent.UnreachableMember.class);
	}

	@Override
	public int available() {
		return (int) availableMembers().count();
	}

	@Override
	public boolean isAvailable(int port) {
		return contains(availableMembers(), port);
	}

	@Override
	public boolean lists(int port) {
		return contains(members(this.cluster.state()), port);
	}

	private Stream<Member> availableMembers() {
		ClusterEvent.CurrentClusterState state = this.cluster.state();
		return members(state)
			.filter((member) -> member.status().equals(MemberStatus.up()) && !state.getUnreachable().contains(member));
	}

	private static Stream<Member> members(ClusterEvent.CurrentClusterState state) {
		return StreamSupport.stream(state.getMembers().spliterator(), false);
	}

	private static boolean contains(Stream<Member> members, int port) {
		return members.map(Member::address).anyMatch(LoopbackPekko.address(port)::equals);
	}

	@Override
	public long alarms() {
		return this.alarms.get();
	}

	@Override
	public void leave() {
		this.cluster.leave(this.cluster.selfAddress());
		this.system.getWhenTerminated().toCompletableFuture().join();
	}

	@Override
	public void close() {
		this.system.terminate();
		this.system.getWhenTerminated().toCompletableFuture().join();
	}

	private static final class Listener extends AbstractActor {

		private final AtomicLong alarms;

		private Listener(AtomicLong alarms) {
			this.alarms = alarms;
		}

		@Override
		public Receive createReceive() {
			return receiveBuilder()
				.match(ClusterEvent.UnreachableMember.class, (event) -> this.alarms.incrementAndGet())
				.build();
		}

	}

}
