package io.clusterboot.internal.election;

import java.util.List;
import java.util.function.Predicate;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.time.LeaseTimes;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the deputies of the holder of the two leases, and reads their promises. A
 * promise is the {@linkplain Votes vote} of the deputy. Times are monotonic ms.
 */
final class Deputies {

	/** More deputies make it more likely that one fails while the store is away. */
	private static final int MOST = 5;

	private final LocalMembership membership;

	private final Votes votes;

	private @Nullable Tables lastTables;

	private Verdict lastVerdict = Verdict.ALL_REACHABLE;

	private List<NodeId> eligible = List.of();

	/** Votes for earlier requests are no promises, as these named no lease. */
	private long countFrom;

	Deputies(LocalMembership membership, Votes votes) {
		this.membership = membership;
		this.votes = votes;
	}

	void onLeaseTaken(long now) {
		this.countFrom = now + 1;
	}

	/** The members that are asked for a promise. The next candidate is among them. */
	@SuppressWarnings("ReferenceEquality") // the tables and the verdict are replaced on
											// each change
	List<NodeId> eligible() {
		Tables tables = this.membership.tables();
		if (tables != this.lastTables || this.membership.verdict() != this.lastVerdict) {
			this.lastTables = tables;
			this.lastVerdict = this.membership.verdict();
			this.eligible = first((id) -> !this.membership.isUnreachable(id));
		}
		return this.eligible;
	}

	private List<NodeId> first(Predicate<NodeId> condition) {
		return this.membership.live()
			.stream()
			.filter((record) -> record.status() == MemberStatus.UP)
			.map(MemberRecord::id)
			.filter((id) -> !id.equals(this.membership.self()) && condition.test(id))
			.limit(MOST)
			.toList();
	}

	/**
	 * The deputies for the next write: the eligible members that have promised. A holder
	 * that may be cut off keeps its deputies, so that they can succeed it.
	 */
	List<NodeId> next(List<NodeId> present, long now) {
		return areMost(present, (deputy) -> now - promisedAt(deputy) >= Votes.OVERDUE_MS) ? present : promising(now);
	}

	/** The eligible members whose promises are valid. */
	List<NodeId> promising(long now) {
		return eligible().stream().filter((deputy) -> now < promisedUntil(deputy)).toList();
	}

	/** The members that may lead a group which this node does not reach. */
	List<NodeId> unreachable() {
		return first(this.membership::isUnreachable);
	}

	/**
	 * Whether most of the holder and its deputies have fallen silent for as long as a
	 * promise lasts. After a cut, their promises end up to one renewal apart. Promises
	 * that arrive late are no silence, and extend that time.
	 */
	boolean areMostSilent(List<NodeId> present, long now) {
		long silence = this.votes.slowest.extend(this.membership.commonLeases().validity() - LeaseTimes.RENEWAL_MS);
		return areMost(present, (deputy) -> this.votes.awaitedFor(deputy, now) >= silence - LeaseTimes.RENEWAL_MS)
				&& present.stream().anyMatch((deputy) -> this.votes.awaitedFor(deputy, now) >= silence);
	}

	private boolean areMost(List<NodeId> present, Predicate<NodeId> condition) {
		return 2 * present.stream().filter(this.membership::isStaying).filter(condition).count() > present.size() + 1;
	}

	/** When most of the holder and its deputies last supported it. There must be one. */
	long supportedAt(List<NodeId> present) {
		return present.stream().mapToLong(this::promisedAt).sorted().toArray()[present.size() / 2];
	}

	long promisedUntil(NodeId deputy) {
		return (promisedAt(deputy) != Validity.NEVER) ? this.votes.validUntil(deputy) : Validity.NEVER;
	}

	private long promisedAt(NodeId deputy) {
		long grantedAt = this.votes.grantedAt(deputy);
		return (grantedAt >= this.countFrom) ? grantedAt : Validity.NEVER;
	}

}
