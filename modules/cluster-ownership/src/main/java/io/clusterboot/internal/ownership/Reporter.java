package io.clusterboot.internal.ownership;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Tells the coordinator of one registration the claims of a {@link Session}. */
abstract sealed class Reporter permits BatchReporter, CompleteReporter {

	/** The claims whose change or end is not sent yet, in order. */
	final Set<LocalClaim> unsent = new LinkedHashSet<>();

	final void onChange(LocalClaim claim) {
		if (claim.ended) {
			this.unsent.remove(claim);
		}
		if (!claim.ended || claim.reported) {
			this.unsent.add(claim);
		}
	}

	/** Sends the changes, as far as the coordinator is ready for them. */
	abstract void flush(long now);

	/** Sends the changes even if earlier ones await their answer. */
	void flushAll(long now) {
		flush(now);
	}

	/** Sends a report that the coordinator answers. */
	abstract void renew(long now);

	/** Handles an answer under this registration. */
	void onAnswer(Message.Answer answer, long now) {
	}

	/** Notes which reports have arrived, which even an outdated answer shows. */
	void onReceipt(Message.Position position) {
	}

	/** Whether changes wait for an answer, so that its loss must be noticed early. */
	boolean awaitsAnswer() {
		return false;
	}

	/** Whether no change remains to be sent or repeated. */
	boolean isSettled() {
		return this.unsent.isEmpty();
	}

	/** Sends a report to the coordinator. */
	interface Sender {

		/** Returns the number of the report. */
		long send(boolean complete, List<Message.Claim> claims, List<Message.Release> released,
				Message.@Nullable Position position, long now);

	}

}
