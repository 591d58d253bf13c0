package io.clusterboot.internal.election;

import java.util.OptionalLong;

import io.clusterboot.internal.election.LeaseAcquisition.Vacancy;
import io.clusterboot.internal.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node in {@link TwoLeases}. Times are monotonic ms.
 *
 * <pre>
 * Idle -&gt; Waiting -&gt; Reading -&gt; Taking -&gt; Holding &lt;-&gt; Renewing
 * </pre>
 *
 * A node that may not take the lease, fails to, or loses it is {@link Waiting} again.
 * Each state leads to {@link Idle} by a release.
 */
sealed interface LeaseState {

	/** The node does not need the lease. */
	record Idle() implements LeaseState {
	}

	/** The node needs the lease and does not hold it. */
	sealed interface Seeking extends LeaseState {

		Need need();

	}

	/** A request is under way. The answer to any other one is ignored. */
	sealed interface Asking extends LeaseState {

		Output.LeaseRequest request();

	}

	/** The node pauses before it reads the lease. */
	record Waiting(Need need, long readAt) implements Seeking {
	}

	/** The node reads the lease. */
	record Reading(Need need, Output.LeaseRequest request) implements Seeking, Asking {
	}

	/**
	 * The node tries to take the lease.
	 *
	 * @param need its need
	 * @param request the request
	 * @param write the write in the request
	 * @param token the token if it succeeds; unknown if the lease did not exist
	 * @param vacancy what the reading has proved
	 */
	record Taking(Need need, Output.LeaseRequest request, HeldLease.Write write, OptionalLong token,
			Vacancy vacancy) implements Seeking, Asking {
	}

	/**
	 * The node has taken the lease.
	 *
	 * @param neededSince when its need began
	 * @param taken what it has taken
	 * @param lease says until when it leads
	 * @param renewAt when the next write is due
	 * @param offer the nodes to which the last write has offered the lease
	 * @param failed whether the last write has failed
	 */
	record Holding(long neededSince, Taken taken, HeldLease lease, long renewAt, Offer offer,
			boolean failed) implements LeaseState {

		Holding afterWrite(Offer offer, long renewAt) {
			return new Holding(this.neededSince, this.taken, this.lease, renewAt, offer, this.failed);
		}

		Holding afterAnswer(boolean failed, long renewAt) {
			return new Holding(this.neededSince, this.taken, this.lease, renewAt, this.offer, failed);
		}

	}

	/** Which nodes a write lets take the lease at once. */
	enum Offer {

		/** No node may. */
		NONE,

		/** A deputy may, once its promise has ended. */
		TO_DEPUTIES,

		/** Any node may. */
		TO_ALL

	}

	/** The node holds the lease and renews it. */
	record Renewing(Holding holding, Output.LeaseRequest request) implements Asking {
	}

	/**
	 * The need for the lease.
	 *
	 * @param since when it began
	 * @param freeSince since when all readings have shown a free lease
	 * @param lapsed a lease that this node has lost, but has yet to release
	 */
	record Need(long since, OptionalLong freeSince, @Nullable Taken lapsed) {

		Need(long since, @Nullable Taken lapsed) {
			this(since, OptionalLong.empty(), lapsed);
		}

		Need onFree(long now) {
			return new Need(this.since, OptionalLong.of(this.freeSince.orElse(now)), this.lapsed);
		}

		Need withoutReadings() {
			return new Need(this.since, this.lapsed);
		}

	}

	/** A lease that this node has taken, and what its reading had proved. */
	record Taken(long token, Vacancy vacancy) {
	}

}
