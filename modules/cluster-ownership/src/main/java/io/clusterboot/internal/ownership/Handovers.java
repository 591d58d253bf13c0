package io.clusterboot.internal.ownership;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

import com.google.protobuf.MessageLite;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.time.LeaseTimes;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@linkplain Handover handovers} that a later term of this node may follow,
 * and sends the one of its own last term to the members that may succeed it. A handover
 * that is lost only makes the next leader wait. Times are monotonic ms.
 */
final class Handovers {

	/** The next leader is usually the first member that stays. */
	private static final int LIKELY_SUCCESSORS = 3;

	private final BiConsumer<NodeId, MessageLite> output;

	private final LeaseTimes lease;

	private final Deque<Received> received = new ArrayDeque<>();

	/** The handover of the last term; null if it has none or has not ended. */
	private @Nullable Handover own;

	private long ownUntil;

	private @Nullable NodeId lastLeader;

	private @Nullable ClusterState state;

	Handovers(BiConsumer<NodeId, MessageLite> output, LeaseTimes lease) {
		this.lease = lease;
		this.output = output;
	}

	void onState(ClusterState state, long now) {
		this.state = state;
		NodeId leader = state.leader();
		if (leader != null && !leader.equals(this.lastLeader) && now < this.ownUntil) {
			state.member(leader).ifPresent(this::send);
		}
		this.lastLeader = leader;
	}

	/** A handover is of no use when the leases that it lists have ended. */
	void add(Handover handover, long now) {
		this.received.removeIf((earlier) -> now >= earlier.at() + this.lease.end());
		this.received.add(new Received(handover, now));
	}

	/** A term begins. Returns the handovers that it may follow. */
	List<Handover> onTermBegun(long now) {
		this.own = null;
		return this.received.stream()
			.filter((entry) -> now < entry.at() + this.lease.end())
			.map(Received::handover)
			.toList();
	}

	void onTermEnded(Handover handover, long now) {
		this.own = handover;
		this.ownUntil = now + this.lease.end();
		add(handover, now);
		ClusterState state = this.state;
		if (state != null) {
			state.members()
				.stream()
				.filter((member) -> member.reachable() && !member.id().equals(state.self()))
				.sorted(Comparator.comparing((Member member) -> !member.id().equals(state.leader()))
					.thenComparing((member) -> member.status() != MemberStatus.UP))
				.limit(LIKELY_SUCCESSORS)
				.forEach(this::send);
		}
	}

	private void send(Member member) {
		if (this.own != null) {
			this.output.accept(member.id(), this.own.toWire());
		}
	}

	/** Whether the last term has ended and has left no owner behind. */
	boolean areKeysFree() {
		return this.own != null && this.own.owners().isEmpty();
	}

	private record Received(Handover handover, long at) {
	}

}
