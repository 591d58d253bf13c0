package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.jobs.schedule.RunLedger;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.suspension.Suspensions;

/**
 * Lets the pauses of the singletons that this member owns outlast their checkpoints.
 * While there is a checkpoint, it decides, and the owner makes the {@link Suspensions}
 * follow it. An owner without a checkpoint takes its pauses from them.
 */
final class KeptPauses {

	private final Suspensions suspensions;

	private final Notices notices;

	private final Map<String, Tenure> tenures = new ConcurrentHashMap<>();

	KeptPauses(Suspensions suspensions, SharedJobBoard board, Notices notices) {
		this.suspensions = suspensions;
		this.notices = notices;
		suspensions.onLearned(this::updateAll);
		// a member that returns may bring suspensions that the checkpoint overrules
		board.onChange(this::updateAll);
	}

	private static String prefix(String singleton) {
		return Suspensions.keyOf("pause:" + singleton);
	}

	/** See {@link Suspensions#recall}. */
	CompletableFuture<Boolean> recall(String singleton) {
		return this.suspensions.recall(prefix(singleton));
	}

	synchronized void onBegun(String singleton, Tenure tenure, boolean withoutCheckpoint) {
		if (withoutCheckpoint) {
			tenure.ledger().awaitPauses();
		}
		this.tenures.put(singleton, tenure);
		update(singleton);
		if (tenure.ledger().awaitsPauses()) {
			this.notices.warn("ownership.pauses-unknown", "The jobs of '" + singleton + "' wait, because they may be "
					+ "paused, and no member has reached the witness since all members have started. Restore the witness");
		}
	}

	void onEnded(String singleton, Tenure tenure) {
		this.tenures.remove(singleton, tenure);
	}

	private void updateAll() {
		this.tenures.keySet().forEach(this::update);
	}

	/** Brings the pauses of a singleton and its suspensions into step. */
	synchronized void update(String singleton) {
		Tenure tenure = this.tenures.get(singleton);
		if (tenure == null) {
			return;
		}
		RunLedger ledger = tenure.ledger();
		String prefix = prefix(singleton);
		boolean complete = this.suspensions.isComplete();
		Set<String> kept = this.suspensions.suspended(prefix);
		if (ledger.awaitsPauses() && complete) {
			ledger.restorePauses(kept);
			if (!kept.isEmpty()) {
				Loggers.OWNERSHIP.info("Jobs of '{}' are still paused. 'clusterctl resume' lets them run", singleton);
			}
		}
		if (tenure.isValid()) {
			Set<String> paused = ledger.pauses();
			paused.stream()
				.filter((pause) -> !kept.contains(pause))
				.forEach((pause) -> this.suspensions.suspend(prefix + pause, ChronoUnit.FOREVER.getDuration()));
			kept.stream()
				.filter((pause) -> !paused.contains(pause))
				.forEach((pause) -> this.suspensions.suspend(prefix + pause, Duration.ZERO));
		}
	}

}
