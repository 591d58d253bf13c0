package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.internal.jobs.schedule.Pause;
import io.clusterboot.internal.jobs.schedule.RunLedger;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.suspension.Suspensions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link KeptPauses}.
 */
class KeptPausesTests {

	private static final List<Pause> ALL_JOBS = List.of(new Pause(null, null));

	private final Suspensions suspensions = mock();

	private final SharedJobBoard board = mock();

	private final KeptPauses pauses = new KeptPauses(this.suspensions, this.board, new Notices());

	/** The keys of the suspended pauses. */
	private final Set<String> kept = new TreeSet<>();

	@BeforeEach
	void keepSuspensions() {
		int prefix = Suspensions.keyOf("").length();
		given(this.suspensions.isComplete()).willReturn(true);
		given(this.suspensions.suspended(any())).willAnswer((call) -> Set.copyOf(this.kept));
		willAnswer((call) -> {
			String pause = call.<String>getArgument(0).substring(prefix);
			return call.<Duration>getArgument(1).isZero() ? this.kept.remove(pause) : this.kept.add(pause);
		}).given(this.suspensions).suspend(any(), any());
	}

	@Test
	void aCheckpointOverrulesTheSuspensions() {
		pause(takeOver(true));
		assertThat(takeOver(true).isPaused("pay", "bean")).isTrue();
		// another owner has resumed the job, and has told only the leader
		assertThat(takeOver(false).isPaused("pay", "bean")).isFalse();
		assertThat(takeOver(true).isPaused("pay", "bean")).isFalse();
	}

	private void pause(RunLedger ledger) {
		ledger.changePauses(List.of(), ALL_JOBS);
		this.pauses.update("payouts");
	}

	private RunLedger takeOver(boolean withoutCheckpoint) {
		RunLedger ledger = new RunLedger("", List.of(), Instant.EPOCH);
		Tenure tenure = mock();
		given(tenure.ledger()).willReturn(ledger);
		given(tenure.isValid()).willReturn(true);
		this.pauses.onBegun("payouts", tenure, withoutCheckpoint);
		return ledger;
	}

}
