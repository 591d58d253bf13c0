package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Admission;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * Answers nodes that look for a cluster, and admits those that join. The first join takes
 * effect at once, later ones in batches: if a thousand nodes start at the same time, the
 * members see a few dozen states instead of a thousand. Times are monotonic ms.
 */
final class JoinRequestHandler {

	/** A full batch is admitted at once, which limits the memory for requests. */
	private static final int MAX_WAITING = 1000;

	/**
	 * Number of gossip batches between two admissions, so that all members have received
	 * the records of the last one.
	 */
	private static final int GOSSIP_BATCHES_PER_ADMISSION = 2;

	private final Membership membership;

	private final Admission admission;

	private final ClusterMerger merger;

	private final List<WaitingJoin> waiting = new ArrayList<>();

	private long admitAt = Long.MIN_VALUE;

	JoinRequestHandler(Membership membership, ClusterMerger merger) {
		this.membership = membership;
		this.merger = merger;
		this.admission = new Admission(membership.settings);
	}

	void onRequest(long call, Request request, long now) {
		Response refused = refuse(request, now);
		if (refused != null) {
			reply(call, refused);
		}
		else if (request instanceof Request.Join join) {
			this.waiting.add(new WaitingJoin(call, join));
			if (this.waiting.size() >= MAX_WAITING) {
				admit(now);
			}
		}
		else {
			answerQuery(call, request, now);
		}
	}

	private void answerQuery(long call, Request request, long now) {
		NodeId other = request.from().self();
		Response answer = new Response.Clustered(this.membership.summary(), this.membership.self,
				this.membership.isLive(other));
		if (request instanceof Request.Query query && query.summary() != null) {
			this.merger.onQuery(other, query.summary(), now);
		}
		reply(call, answer);
	}

	/** Does what is due. */
	void tick(long now) {
		if (isLeaving()) {
			close();
		}
		if (!this.waiting.isEmpty() && now >= this.admitAt) {
			admit(now);
			this.admitAt = now + GOSSIP_BATCHES_PER_ADMISSION * this.membership.gossipBatchMs();
		}
	}

	/** When something is due next; {@link Long#MAX_VALUE} for never. */
	long deadline() {
		return this.waiting.isEmpty() ? Long.MAX_VALUE : this.admitAt;
	}

	/** Rejects all waiting requests, as the membership ends. */
	void close() {
		this.waiting.forEach((join) -> reply(join.call, shuttingDown()));
		this.waiting.clear();
	}

	private @Nullable Response refuse(Request request, long now) {
		Response.Rejected refused = this.admission.check(request.from());
		if (refused != null) {
			this.membership.notice(Output.Severity.WARN, "join",
					"Rejected a join of " + request.from().self().address() + ": " + refused.message());
			return refused;
		}
		if (isLeaving()) {
			return shuttingDown();
		}
		if (!(request instanceof Request.Join join)) {
			return null;
		}
		Response.Rejected wrongAddress = Admission.checkAddress(join.from().self(), this.membership.self);
		if (wrongAddress != null) {
			return wrongAddress;
		}
		if (!join.contact().equals(this.membership.self) || !join.clusterId().equals(this.membership.clusterId)) {
			return Admission.rejected(Rejection.WRONG_INCARNATION, "this is " + this.membership.self + " of cluster "
					+ this.membership.clusterId + " and not " + join.contact() + " of " + join.clusterId());
		}
		return check(join, now);
	}

	private Response.@Nullable Rejected check(Request.Join join, long now) {
		return this.admission.check(this.membership.tables().members(), join.from().self(),
				this.membership.wallClock(now));
	}

	/** Whether this node is leaving, and other members can admit the joining node. */
	private boolean isLeaving() {
		return this.membership.isLeaving() && this.membership.live().size() > 1;
	}

	private Response shuttingDown() {
		return Admission.shuttingDown(this.membership.self.address());
	}

	private void admit(long now) {
		List<WaitingJoin> admitted = new ArrayList<>();
		List<Request.Join> joins = new ArrayList<>();
		for (WaitingJoin join : this.waiting) {
			// The members may have changed since the request was checked.
			Response refused = check(join.request, now);
			if (refused != null) {
				reply(join.call, refused);
				continue;
			}
			admitted.add(join);
			if (!this.membership.isLive(join.id())) {
				joins.add(join.request);
			}
		}
		this.waiting.clear();
		if (!joins.isEmpty()) {
			this.membership.merge(Admission.records(this.membership.tables().members(), joins), null);
		}
		Response welcome = new Response.Welcome(this.membership.clusterId, this.membership.tables().toDelta());
		for (WaitingJoin join : admitted) {
			reply(join.call, this.membership.isLive(join.id()) ? welcome : Admission
				.rejected(Rejection.STALE_INCARNATION, "a later incarnation of " + join.id().address() + " joined"));
		}
	}

	private void reply(long call, Response response) {
		this.membership.output.accept(new Output.Reply(call, response));
	}

	private record WaitingJoin(long call, Request.Join request) {

		NodeId id() {
			return this.request.from().self();
		}

	}

}
