package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;

/**
 * A call of a {@link Teller}, as its caller has seen it.
 *
 * @param id identifies it in the database
 * @param caller the process that has called
 * @param due when it should have started
 * @param start when it started
 * @param end when it ended; while it is open, the last sign of life of its caller
 * @param outcome what the caller knows
 * @param detail the process that has answered it, or the exception
 */
record Deposit(String id, long caller, Instant due, Instant start, Instant end, Outcome outcome, String detail) {

	Deposit at(Instant time, Outcome newOutcome, String newDetail) {
		return new Deposit(this.id, this.caller, this.due, this.start, time, newOutcome, newDetail);
	}

	boolean isOpen() {
		return this.outcome == Outcome.OPEN;
	}

	boolean isAnswered() {
		return this.outcome == Outcome.CONFIRMED || this.outcome == Outcome.DRY_RUN
				|| this.outcome == Outcome.ROLLED_BACK;
	}

	boolean isAnsweredBy(ClusterProcess host) {
		return isAnswered() && Long.parseLong(this.detail) == host.pid();
	}

	boolean isFrom(List<ClusterProcess> nodes) {
		return nodes.stream().anyMatch((node) -> node.pid() == this.caller);
	}

	Duration latency() {
		return Duration.between(this.due, this.end);
	}

	enum Outcome {

		OPEN, CONFIRMED, DRY_RUN, ROLLED_BACK, NOT_HANDLED, MAY_BE_HANDLED, ENTITY_FAILED, UNEXPECTED_EXCEPTION;

		static Outcome of(RuntimeException failure) {
			if (failure instanceof UndeliveredException undelivered) {
				return undelivered.mayBeHandled() ? MAY_BE_HANDLED : NOT_HANDLED;
			}
			return (failure instanceof HandlerFailedException) ? ENTITY_FAILED : UNEXPECTED_EXCEPTION;
		}

	}

}
