package io.clusterboot.internal.gossip;

import java.util.ArrayDeque;
import java.util.Queue;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;

/**
 * One end of a link with its own tables and outbox. Frames arrive late but in order.
 */
class GossipPeer {

	static final long BATCH = 20;

	final Outbox outbox = new Outbox();

	/** Frames that have arrived but are not read yet. */
	final Queue<Frame> inbox = new ArrayDeque<>();

	Tables tables;

	SeenSet seen;

	/** The number of records that this node has written and sent. */
	int writtenRecords;

	int sentRecords;

	/** The last frame that was sent, and the last one that was acknowledged. */
	long sent;

	long acknowledged;

	private final NodeId self;

	GossipPeer(NodeId self, Tables tables) {
		this.self = self;
		this.tables = tables;
		this.seen = seenBySelf();
	}

	private SeenSet seenBySelf() {
		return SeenSet.single(this.tables.members().fingerprint(), this.tables.members().size(),
				this.tables.members().indexOf(this.self));
	}

	void write(Writers writers, long now) {
		Tables.Merge change = writers.write(this.tables);
		Tables.Changes changes = change.changes();
		this.writtenRecords += changes.members().size() + changes.removed().size() + changes.rows().size()
				+ changes.data().size();
		become(change.tables());
		this.outbox.add(changes, now);
	}

	private void become(Tables next) {
		boolean changed = !next.digest().members().equals(this.tables.digest().members());
		this.tables = next;
		this.seen = changed ? seenBySelf() : this.seen;
	}

	/** Sends a frame if one is due. */
	void flush(GossipPeer to, long now) {
		Outbox.Content content = this.outbox.nextFrame(this.tables, this.seen, now, BATCH);
		if (content != null) {
			Delta delta = content.delta();
			this.sentRecords += delta.members().size() + delta.tombstones().size() + delta.rows().size()
					+ delta.data().size();
			this.sent = content.sequence();
			to.inbox.add(new Frame(this.sent, content.acknowledged(), delta, this.seen));
		}
		else if (this.outbox.owesAcknowledgement() && this.outbox.dueAt(BATCH) == Long.MAX_VALUE) {
			to.inbox.add(new Frame(0, this.outbox.acknowledge(), Delta.EMPTY, this.seen));
		}
	}

	/** Reads the next frame that has arrived, if any. */
	void read(long now) {
		Frame frame = this.inbox.poll();
		if (frame == null) {
			return;
		}
		this.acknowledged = Math.max(this.acknowledged, frame.acknowledged);
		if (frame.sequence == 0) {
			this.outbox.onAck(frame.acknowledged);
		}
		else {
			this.outbox.onGossip(frame.sequence, frame.acknowledged, frame.seen, now);
			become(this.tables.merge(frame.delta).tables());
			this.seen = this.seen.merge(frame.seen, this.tables.members().size());
		}
		this.outbox.resume(this.seen, now);
	}

	/**
	 * A frame on the link.
	 *
	 * @param sequence the sequence number, or 0 for an acknowledgement alone
	 * @param acknowledged the sequence number that it acknowledges
	 * @param delta the changes
	 * @param seen the members that have seen the sender's state
	 */
	record Frame(long sequence, long acknowledged, Delta delta, SeenSet seen) {
	}

}
