package io.clusterboot.internal.splits;

import java.util.EnumSet;
import java.util.Set;

import io.clusterboot.ClusterId;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.splits.Reply.Answer;
import io.clusterboot.internal.time.OutsiderTimes;
import org.jspecify.annotations.Nullable;

/**
 * The evidence about an address outside the group of this node. {@link Outsiders} keeps
 * it, and {@link CacheRule}, {@link AlarmRule}, {@link ReadinessRule} and
 * {@link JoinRule} draw the conclusions. Times are monotonic ms.
 *
 * @param address the address that its node advertises
 * @param past how it came to be outside
 * @param signs its answers and writes
 * @param reply the result of the last call
 * @param mentions what the sources state about it
 * @param standing what the rules have concluded last
 */
record Outsider(NodeAddress address, Past past, Signs signs, Reply reply, Set<Mention> mentions, Standing standing) {

	private static final Set<Rejection> EXCUSES = Set.of(Rejection.SHUTTING_DOWN, Rejection.CLUSTER_NAME,
			Rejection.OTHER_DATABASE);

	static Outsider of(NodeAddress address, Origin origin, long now) {
		return new Outsider(address, new Past(origin, now, null), Signs.NONE, Reply.NONE, Set.of(),
				new Standing((origin == Origin.LOST) ? Verdict.POSSIBLE : Verdict.ENDED, now, false));
	}

	Outsider onLost(@Nullable Member member) {
		return with(new Past(origin(), since(), member));
	}

	Outsider onLeft(long now) {
		return restart(Origin.EXCUSED, now);
	}

	Outsider onAnswer(Response response, @Nullable ClusterId own, long now) {
		Outsider node = with(Reply.of(response, own));
		if (origin() == Origin.LOST && !isSplit()) {
			node = node.with(new Past(Origin.RETURNED, now, this.past.member()));
		}
		if (response instanceof Response.Rejected rejected && EXCUSES.contains(rejected.reason())) {
			return node.onLeft(now);
		}
		if (node.answer() == Answer.STARTING || origin() == Origin.EXCUSED) {
			node = node.restart(Origin.NEW, now);
		}
		return node.onSign(now);
	}

	Outsider onFailure(Disconnect reason, String detail, long now) {
		// Calls time out once a mute connection is old. On loopback, no network can
		// have failed in the meantime.
		if (reason == Disconnect.UNREACHABLE && answer() == Answer.MUTE && this.address.isLoopback()) {
			return this;
		}
		Outsider node = with(this.reply.then(reason, detail));
		if (node.answer() != Answer.DISTRUSTS || hadRow()) {
			return node;
		}
		return ((origin() == Origin.EXCUSED) ? node.restart(Origin.NEW, now) : node).onSign(now);
	}

	Outsider onRow(String id, long writtenAt, Viewpoint view) {
		boolean otherProcess = hadRow() ? !id.equals(this.signs.rowId()) : writtenAt > since();
		boolean goesOn = origin() == Origin.EXCUSED && writtenAt > since() + OutsiderTimes.ROW_RENEWAL_MS;
		Outsider node = (otherProcess || goesOn) ? restart(Origin.NEW, view.now()) : this;
		return node.with(new Signs(node.signs.first(), node.signs.last(), id)).onSign(writtenAt);
	}

	Outsider onSign(long at) {
		return with(new Signs(Math.min(this.signs.first(), at), Math.max(this.signs.last(), at), this.signs.rowId()));
	}

	Outsider onMentions(Set<Mention> current) {
		Set<Mention> all = EnumSet.noneOf(Mention.class);
		all.addAll(current);
		if (current.stream().noneMatch(Mention::names) && (isNamed() || has(Mention.DROPPED))) {
			all.add(Mention.DROPPED);
		}
		return new Outsider(this.address, this.past, this.signs, this.reply, all, this.standing);
	}

	/**
	 * Notes a conclusion.
	 * @param unheard whether this node is a member, and the other one is not
	 */
	Outsider onVerdict(Verdict verdict, boolean unheard, long now) {
		return with(new Standing(verdict, counts() ? this.standing.outsideSince() : now,
				verdict != Verdict.ENDED && (unheard || this.standing.unheard())));
	}

	/** Earlier signs of life and an earlier alarm do not apply to what follows. */
	private Outsider restart(Origin origin, long now) {
		// The time in which an address was vacant does not count against its next node.
		boolean goesOn = counts() && origin() != Origin.EXCUSED;
		return with(new Past(origin, now, this.past.member()))
			.with(new Signs(Long.MAX_VALUE, this.signs.last(), this.signs.rowId()))
			.onVerdict(goesOn ? Verdict.POSSIBLE : Verdict.ENDED, false, now);
	}

	private Outsider with(Past past) {
		return new Outsider(this.address, past, this.signs, this.reply, this.mentions, this.standing);
	}

	private Outsider with(Signs signs) {
		return new Outsider(this.address, this.past, signs, this.reply, this.mentions, this.standing);
	}

	private Outsider with(Reply reply) {
		return new Outsider(this.address, this.past, this.signs, reply, this.mentions, this.standing);
	}

	private Outsider with(Standing standing) {
		return new Outsider(this.address, this.past, this.signs, this.reply, this.mentions, standing);
	}

	Origin origin() {
		return this.past.origin();
	}

	long since() {
		return this.past.since();
	}

	/** Returns since when it has been outside without a sign of life. */
	long quietSince() {
		return Math.max(since(), this.signs.last());
	}

	Answer answer() {
		return this.reply.answer();
	}

	boolean has(Mention mention) {
		return this.mentions.contains(mention);
	}

	boolean isNamed() {
		return this.mentions.stream().anyMatch(Mention::names);
	}

	boolean hadRow() {
		return this.signs.rowId() != null;
	}

	boolean hasShownLife() {
		return this.signs.last() != Validity.NEVER;
	}

	/** Whether it has been in this group, and has not left. */
	boolean isLost() {
		return origin() == Origin.LOST || origin() == Origin.RETURNED;
	}

	/** Whether nothing shows that a node has ever run at the address. */
	boolean isOnlyListed() {
		return origin() == Origin.NEW && !hasShownLife() && !has(Mention.VOTER);
	}

	/** Whether the last verdict was that it may run. */
	boolean counts() {
		return this.standing.verdict() != Verdict.ENDED;
	}

	boolean isSplit() {
		return this.standing.verdict() == Verdict.SPLIT;
	}

	String describe() {
		return this.address + " " + this.reply.detail();
	}

	/**
	 * How an address came to be outside.
	 *
	 * @param origin its relation to this group
	 * @param since since when the origin holds
	 * @param member the member that was last seen there
	 */
	record Past(Origin origin, long since, @Nullable Member member) {
	}

	/**
	 * The signs of life: answers, and writes of a row or the lease. An accepted
	 * connection is none, as a proxy or the kernel accepts it without the process.
	 *
	 * @param first the first one of the present process
	 * @param last the last one
	 * @param rowId the id of the last row
	 */
	record Signs(long first, long last, @Nullable String rowId) {

		static final Signs NONE = new Signs(Long.MAX_VALUE, Validity.NEVER, null);

	}

	/**
	 * What the rules have concluded.
	 *
	 * @param verdict the last verdict
	 * @param outsideSince since when the node has counted without a break
	 * @param unheard whether it may have run while this node was a member, and it was not
	 */
	record Standing(Verdict verdict, long outsideSince, boolean unheard) {
	}

	enum Verdict {

		/** It does not count as running. */
		ENDED,

		/** It may run, so that caches must not rely on evictions. */
		POSSIBLE,

		/** It also causes the alarm. */
		SPLIT

	}

	enum Origin {

		/** It has not been in this group. */
		NEW,

		/** It has been in this group, and has not left. */
		LOST,

		/** It was lost, and has answered since. */
		RETURNED,

		/** It has left, or belongs to another cluster. */
		EXCUSED

	}

}
