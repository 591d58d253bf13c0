package io.clusterboot.internal.ownership;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;

/**
 * Tracks which processes may still own keys: the members, former members until their
 * leases have ended, and members of another group that may have had a leader. Times are
 * monotonic ms.
 */
public final class ProcessWatch {

	/**
	 * The metadata of a member that is about to leave and has released all keys. A member
	 * without it may still work when it has been removed.
	 */
	public static final Map<String, String> RELEASED = Map.of("clusterboot.ownership", "released");

	/** After this time without a leader, another group may have had one. */
	static final long SUCCESSION_MS = 3500;

	private static final long NEVER = Long.MIN_VALUE / 2;

	private final Map<NodeAddress, Process> processes = new HashMap<>();

	private boolean joined;

	/**
	 * Since when this node has been in a group without a leader; {@link Long#MAX_VALUE}
	 * if it has one.
	 */
	private long leaderlessSince = NEVER;

	/** When this node last found a leader after a longer time without one. */
	private long ledAgainAt = NEVER;

	/** Handles a new state of the cluster. */
	void onState(ClusterState state, long now) {
		observeLeader(state, now);
		Map<NodeId, Evidence> unreachable = new HashMap<>();
		for (Unreachability report : state.unreachable()) {
			unreachable.put(report.member(), report.evidence());
		}
		Set<NodeAddress> present = new HashSet<>();
		for (Member member : state.members()) {
			present.add(member.address());
			Process process = this.processes.computeIfAbsent(member.address(), (address) -> new Process());
			process.goneAt = Long.MAX_VALUE;
			process.released = member.metadata().entrySet().containsAll(RELEASED.entrySet());
			process.available = !unreachable.containsKey(member.id()) && member.status() != MemberStatus.JOINING
					&& member.status() != MemberStatus.WEAKLY_UP;
			process.endedAt = (unreachable.get(member.id()) == Evidence.CRASHED) ? Math.min(process.endedAt, now)
					: Long.MAX_VALUE;
		}
		this.processes.forEach((address, process) -> {
			if (!present.contains(address) && process.goneAt == Long.MAX_VALUE) {
				process.goneAt = now;
			}
		});
		this.processes.values()
			.removeIf((process) -> process.goneAt != Long.MAX_VALUE && now >= process.mayOwnUntil(process.goneAt));
	}

	/** A leader that is leaving does not count, because it has released its votes. */
	private void observeLeader(ClusterState state, long now) {
		boolean joins = !this.joined;
		this.joined = state.selfMember().isPresent();
		boolean led = this.joined && state.members()
			.stream()
			.anyMatch((member) -> member.status() == MemberStatus.UP && member.id().equals(state.leader()));
		if (!led) {
			this.leaderlessSince = joins ? NEVER : Math.min(this.leaderlessSince, now);
			return;
		}
		if (lacksLeader(now) && (!joins || state.self().equals(state.leader()))) {
			this.ledAgainAt = now;
		}
		this.leaderlessSince = Long.MAX_VALUE;
	}

	private boolean lacksLeader(long now) {
		return now - SUCCESSION_MS >= this.leaderlessSince;
	}

	/**
	 * Returns until when members of another group may own keys, if that group had a
	 * leader while this one had none.
	 */
	long otherGroupUntil(long now) {
		return (lacksLeader(now) ? now : this.ledAgainAt) + Lease.END;
	}

	/** The processes that may own keys under a former leader. */
	Set<NodeAddress> all() {
		return Set.copyOf(this.processes.keySet());
	}

	/** Returns until when processes that are no longer members may own keys. */
	long formerOwnersUntil() {
		return this.processes.values()
			.stream()
			.filter((process) -> process.goneAt != Long.MAX_VALUE)
			.mapToLong((process) -> process.mayOwnUntil(process.goneAt))
			.max()
			.orElse(NEVER);
	}

	/**
	 * Whether a process can become the owner of a key: it must be UP. Before that, other
	 * members may not know it, and the next leader could be one of them.
	 */
	boolean isAvailable(NodeAddress address) {
		Process process = this.processes.get(address);
		return process != null && process.available && process.goneAt == Long.MAX_VALUE;
	}

	/** Whether a process has ended, as far as this node knows. */
	boolean hasEnded(NodeAddress address) {
		Process process = this.processes.get(address);
		return process != null && process.endedAt != Long.MAX_VALUE;
	}

	/**
	 * Returns until when a process may own keys that a former leader granted.
	 * @param formerLeaderUntil until when there may have been a former leader
	 */
	long mayOwnUntil(NodeAddress address, long formerLeaderUntil) {
		Process process = this.processes.get(address);
		return (process != null) ? process.mayOwnUntil(formerLeaderUntil) : Long.MIN_VALUE;
	}

	private static final class Process {

		private boolean available;

		private boolean released;

		/** When this node learned that the process has ended. */
		private long endedAt = Long.MAX_VALUE;

		/** When the process ceased to be a member. */
		private long goneAt = Long.MAX_VALUE;

		private long mayOwnUntil(long lastGrant) {
			if (this.released) {
				return Long.MIN_VALUE;
			}
			if (this.endedAt != Long.MAX_VALUE) {
				return this.endedAt + Lease.waitFor(Lease.VALIDITY);
			}
			return (lastGrant != Long.MAX_VALUE) ? lastGrant + Lease.END : Long.MAX_VALUE;
		}

	}

}
