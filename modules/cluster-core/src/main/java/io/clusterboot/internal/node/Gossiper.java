package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

import io.clusterboot.internal.gossip.Outbox;
import io.clusterboot.internal.gossip.Reconciliation;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.time.Pacing;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the tables: sends changes to all linked peers, and reconciles the tables
 * with a peer whose digest differs, as after a lost frame or on a new link. Times are
 * monotonic ms.
 */
final class Gossiper {

	/**
	 * How long digests may differ before a reconciliation: usually gossip that is on its
	 * way makes them equal.
	 */
	private static final long RECONCILE_DELAY_MS = Pacing.SETTLE.ms();

	/**
	 * In a large cluster, a reconciliation waits until no change has arrived for this
	 * time.
	 */
	private static final long QUIET_MS = Pacing.RETRY.ms();

	/** Maximum time for which continuous changes can postpone a reconciliation. */
	private static final long MAX_RECONCILE_DELAY_MS = Pacing.LINGER.ms();

	/**
	 * A node with no more links than this reconciles at once instead of waiting for
	 * gossip.
	 */
	private static final int FEW_LINKS = 3;

	/** Minimum time between two reconciliations on one link. */
	private static final long RECONCILE_PAUSE_MS = Pacing.RECHECK.ms();

	/** Average time between two reconciliations that this node starts. */
	private static final long SESSION_PAUSE_MS = Pacing.SETTLE.ms();

	private static final long MAX_LATE_BATCH_MS = Pacing.ROUND.ms();

	/** How long a changed row may take to pass this node. */
	private static final long ROWS_MS = Pacing.ROUND.ms();

	private final Membership membership;

	private final Links links;

	private final LongUnaryOperator patience;

	private long session;

	private long nextSessionAt = Long.MIN_VALUE;

	/** The tables after the last change. */
	private Tables lastTables = Tables.EMPTY;

	/** When the tables last changed. */
	private long changedAt = Long.MIN_VALUE;

	/** The links that {@link #flushAt} and {@link #reconcileAt} were computed for. */
	private List<Link> lastOpenLinks = List.of();

	/** When the next frame is due; MIN_VALUE if this has to be computed. */
	private long flushAt = Long.MIN_VALUE;

	/** When the next reconciliation is due; MIN_VALUE if this has to be computed. */
	private long reconcileAt = Long.MIN_VALUE;

	/** When the row of an observer last changed. */
	private long rowsChangedAt = Long.MIN_VALUE / 2;

	/**
	 * Creates the gossip of a member.
	 * @param patience how much longer than a time this node waits, as it is late itself
	 */
	Gossiper(Membership membership, Links links, LongUnaryOperator patience) {
		this.patience = patience;
		this.membership = membership;
		this.links = links;
	}

	/** The tables have changed: forwards the change to all peers except its source. */
	void onTablesChanged(Tables.Changes changes, @Nullable Link source, long now) {
		this.flushAt = Long.MIN_VALUE;
		this.changedAt = now;
		this.rowsChangedAt = changes.rows().isEmpty() ? this.rowsChangedAt : now;
		boolean onlyLoads = isOnlyLoads(changes);
		this.lastTables = this.membership.tables();
		// the frames of a link must not grow with the number of members that report
		long loadDelay = Math.min(Outbox.MAX_LOAD_DELAY_MS, 2 * Pacing.MOMENT.among(this.membership.live().size()));
		for (Link link : this.links.open()) {
			if (link == source) {
				link.outbox.touch(now);
			}
			else if (onlyLoads) {
				link.outbox.addLoads(changes.data(), now + loadDelay);
			}
			else {
				link.outbox.add(changes, now);
			}
		}
	}

	private boolean isOnlyLoads(Tables.Changes changes) {
		boolean onlyData = changes.members().isEmpty() && changes.removed().isEmpty() && changes.rows().isEmpty()
				&& !changes.group() && !changes.data().isEmpty();
		return onlyData && changes.data().stream().allMatch((id) -> {
			NodeData before = this.lastTables.data(id);
			NodeData after = this.membership.tables().data(id);
			return before != null && after != null && before.metadata().equals(after.metadata())
					&& Objects.equals(before.wanted(), after.wanted());
		});
	}

	/** More members are known to have seen the current state. */
	void onSeenGrown(long now) {
		this.flushAt = Long.MIN_VALUE;
		this.links.open().forEach((link) -> link.outbox.touch(now));
	}

	/**
	 * Sends the set of members that have seen the state. Equal digests do not cover it,
	 * and without further changes the peer would not receive it otherwise.
	 */
	void onLinkOpened(Link link, long now) {
		if (!this.membership.seen().isComplete()) {
			link.outbox.touch(now);
		}
	}

	void onGossip(Link link, Frame.Gossip gossip, long now) {
		this.flushAt = Long.MIN_VALUE;
		link.outbox.onGossip(gossip.sequence(), gossip.acknowledged(), gossip.seen(), now);
		merge(link, gossip.delta());
		for (NodeData data : gossip.delta().data()) {
			NodeData known = this.membership.tables().data(data.id());
			if (known != null && known.version() == data.version()) {
				link.outbox.onKnownLoad(data.id());
			}
		}
		if (this.membership.mergeSeen(gossip.seen())) {
			onSeenGrown(now);
		}
		link.outbox.resume(this.membership.seen(), now);
	}

	/**
	 * Ignores records of a removed peer, which may have written them without knowing of
	 * its removal. The peer still receives gossip.
	 */
	private void merge(Link link, Delta delta) {
		if (this.membership.isLive(link.peer)) {
			this.membership.merge(delta, link);
		}
	}

	void onGossipAck(Link link, long sequence, long now) {
		this.flushAt = Long.MIN_VALUE;
		link.outbox.onAck(sequence);
		link.outbox.resume(this.membership.seen(), now);
	}

	void flush(long now) {
		if (now < flushAt()) {
			return;
		}
		long batch = batch();
		for (Link link : this.links.open()) {
			Outbox.Content content = link.outbox.nextFrame(this.membership.tables(), this.membership.seen(), now,
					batch);
			if (content != null) {
				send(link, content);
			}
			else if (link.outbox.owesOnlyAcknowledgement()) {
				this.links.send(link, new Frame.GossipAck(link.outbox.acknowledge()));
			}
		}
		this.flushAt = Long.MIN_VALUE;
	}

	/**
	 * A late node collects for longer, or gossip would take all processor time that is
	 * left. That must not delay the acknowledgements for which observers wait.
	 */
	private long batch() {
		long late = (this.changedAt - this.rowsChangedAt < ROWS_MS) ? 0
				: this.patience.applyAsLong(Pacing.MOMENT.among(this.membership.live().size()));
		return this.membership.gossipBatchMs() + Math.min(late, MAX_LATE_BATCH_MS);
	}

	/** Sends all pending changes at once, as this node is about to stop. */
	void flushAll() {
		for (Link link : this.links.open()) {
			Outbox.Content content = link.outbox.finalFrame(this.membership.tables());
			while (content != null) {
				send(link, content);
				content = link.outbox.finalFrame(this.membership.tables());
			}
		}
	}

	private void send(Link link, Outbox.Content content) {
		this.links.send(link,
				new Frame.Gossip(content.sequence(), content.acknowledged(), content.delta(), this.membership.seen()));
	}

	/** When something is due next; {@link Long#MAX_VALUE} for never. */
	long deadline() {
		return Math.min(flushAt(), reconcileAt());
	}

	private long flushAt() {
		refresh();
		if (this.flushAt == Long.MIN_VALUE) {
			long batch = batch();
			long earliest = Long.MAX_VALUE;
			for (Link link : this.lastOpenLinks) {
				earliest = Math.min(earliest,
						link.outbox.owesOnlyAcknowledgement() ? link.createdAt : link.outbox.dueAt(batch));
			}
			this.flushAt = earliest;
		}
		return this.flushAt;
	}

	private long reconcileAt() {
		refresh();
		if (this.reconcileAt == Long.MIN_VALUE) {
			long earliest = Long.MAX_VALUE;
			for (Link link : this.lastOpenLinks) {
				if (link.differsSince != Long.MAX_VALUE) {
					earliest = Math.min(earliest, reconcileAt(link));
				}
			}
			this.reconcileAt = earliest;
		}
		return this.reconcileAt;
	}

	/**
	 * In a large cluster, a reconciliation takes several frames, so it waits until
	 * changes that are on their way have arrived.
	 */
	private long reconcileAt(Link link) {
		long ready = Math.max(link.differsSince + RECONCILE_DELAY_MS, link.reconciledAt + RECONCILE_PAUSE_MS);
		if (isSmall()) {
			return ready;
		}
		long quiet = Math.min(this.changedAt + QUIET_MS, link.differsSince + MAX_RECONCILE_DELAY_MS);
		return Math.max(Math.max(this.nextSessionAt, ready), quiet);
	}

	private void refresh() {
		if (this.lastOpenLinks != this.links.open()) {
			this.lastOpenLinks = this.links.open();
			this.flushAt = Long.MIN_VALUE;
			this.reconcileAt = Long.MIN_VALUE;
		}
	}

	/** Handles the digest that came with a probe or its answer. */
	void onDigest(Link link, Digest digest, long now) {
		long since = switch (link.digests.compare(this.membership.tables().digest(), digest, now)) {
			case EQUAL -> Long.MAX_VALUE;
			case CHANGING -> link.differsSince;
			// the dialling side sees that difference too
			case DIFFERENT_FROM_THE_START -> link.outbound ? firstDifferenceAt(now) : Long.MAX_VALUE;
			case LASTING_DIFFERENCE -> link.outbox.isSending() ? link.differsSince : Math.min(link.differsSince, now);
		};
		if (since != link.differsSince) {
			link.differsSince = since;
			this.reconcileAt = Long.MIN_VALUE;
		}
	}

	/** Backdates the difference if the reconciliation is cheap, or the only source. */
	private long firstDifferenceAt(long now) {
		return (this.links.open().size() <= FEW_LINKS || isSmall()) ? now - MAX_RECONCILE_DELAY_MS : now;
	}

	/** Does what is due. */
	void tick(long now) {
		if (now < reconcileAt()) {
			return;
		}
		this.reconcileAt = Long.MIN_VALUE;
		for (Link link : this.links.open()) {
			if (link.differsSince != Long.MAX_VALUE && now >= reconcileAt(link)) {
				onReconciliation(link, now);
				this.nextSessionAt = now + SESSION_PAUSE_MS / 2
						+ this.membership.random.nextInt((int) SESSION_PAUSE_MS);
				reconcile(link);
			}
		}
	}

	private void onReconciliation(Link link, long now) {
		link.differsSince = Long.MAX_VALUE;
		link.reconciledAt = now;
		link.digests.onReconciliation(now);
		this.reconcileAt = Long.MIN_VALUE;
	}

	/** Whether all records fit into one frame. */
	private boolean isSmall() {
		return this.membership.tables().members().size() <= Reconciliation.SMALL_CLUSTER_SIZE;
	}

	private void reconcile(Link link) {
		Tables tables = this.membership.tables();
		this.session++;
		if (isSmall()) {
			this.links.send(link, new Frame.ReconcileRecords(this.session, tables.toDelta(), List.of(), true));
		}
		else {
			this.links.send(link, new Frame.ReconcileSums(this.session,
					Reconciliation.sums(tables, Reconciliation.bucketCount(tables.members().size()))));
		}
	}

	void onReconcileSums(Link link, Frame.ReconcileSums frame) {
		Tables tables = this.membership.tables();
		int bucketCount = frame.sums().size();
		List<Integer> differing = Reconciliation.differingBuckets(tables, frame.sums());
		List<Frame.NodeHash> hashes = new ArrayList<>();
		Reconciliation.hashes(tables, bucketCount, differing)
			.forEach((key, sum) -> hashes.add(new Frame.NodeHash(key, sum)));
		this.links.send(link, new Frame.ReconcileHashes(frame.session(), bucketCount, differing, hashes));
	}

	void onReconcileHashes(Link link, Frame.ReconcileHashes frame) {
		Map<Long, Fingerprint> theirs = new TreeMap<>();
		frame.hashes().forEach((hash) -> theirs.put(hash.key(), hash.sum()));
		Reconciliation.Exchange exchange = Reconciliation.exchange(this.membership.tables(), frame.bucketCount(),
				frame.buckets(), theirs);
		this.links.send(link, new Frame.ReconcileRecords(frame.session(), exchange.delta(), exchange.wanted(), false));
	}

	void onReconcileRecords(Link link, Frame.ReconcileRecords frame, long now) {
		Tables before = this.membership.tables();
		if (frame.wantsAll()) {
			onReconciliation(link, now);
			Delta missing = Reconciliation.missingFrom(before, frame.delta());
			boolean newer = before.members().removals() != frame.delta().removals()
					|| !before.members().group().equals(frame.delta().group());
			replyRecords(link, frame, missing, newer);
		}
		else if (!frame.wanted().isEmpty()) {
			replyRecords(link, frame, Reconciliation.records(before, frame.wanted()), false);
		}
		merge(link, frame.delta());
		this.flushAt = Long.MIN_VALUE;
		link.outbox.touch(now);
	}

	private void replyRecords(Link link, Frame.ReconcileRecords frame, Delta delta, boolean evenIfEmpty) {
		boolean worthwhile = evenIfEmpty
				|| !(delta.members().isEmpty() && delta.rows().isEmpty() && delta.data().isEmpty());
		if (worthwhile) {
			this.links.send(link, new Frame.ReconcileRecords(frame.session(), delta, List.of(), false));
		}
	}

}
