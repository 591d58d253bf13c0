package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the job of the sample in five processes that are restarted, killed and frozen. No
 * run may be repeated.
 */
@Tag("slow")
class JobIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	/** Shorter than a lease, and long enough for a handover on a busy machine. */
	private static final Duration SHORT_PERIOD = Duration.ofSeconds(5);

	/** Longer than the takeover after a crash, which thus fits between two runs. */
	private static final Duration LONG_PERIOD = Duration.ofSeconds(10);

	private final Fleet fleet = new Fleet(ClusterProcess.samples("job", 5));

	private JobRuns start(Duration period) {
		this.fleet.nodes().forEach((node) -> node.withSeeds(this.fleet.nodes().subList(0, 3)));
		JobRuns runs = JobRuns.every(period, this.fleet);
		this.fleet.startAndAgree();
		return runs;
	}

	@AfterEach
	void stop() {
		this.fleet.close();
	}

	@Test
	@Tag("long")
	@Tag("turn-33")
	void aRollingRestartNeitherSkipsNorRepeatsARunAndKeepsTheHistory() {
		JobRuns runs = start(SHORT_PERIOD);
		runs.awaitAfter(Instant.now());
		Instant begun = Instant.now();
		for (ClusterProcess node : this.fleet.nodes()) {
			node.signal("TERM");
			assertThat(node.awaitExit(TIMEOUT)).hasValue(143);
			this.fleet.startAndAgree();
		}
		Instant ended = Instant.now();
		runs.awaitAfter(ended);
		runs.byDueTime().assertNoneRepeated();
		runs.byDueTime().assertNoneLost(begun, ended);
		this.fleet.nodes().forEach(runs::awaitHistory);
	}

	@Test
	void aCrashBetweenTwoRunsNeitherRepeatsNorSkipsOne() {
		JobRuns runs = start(LONG_PERIOD);
		ClusterProcess first = runs.awaitAfter(Instant.now());
		Instant begun = Instant.now();
		// Right after a run: the next owner must not repeat it.
		kill(first);
		ClusterProcess second = runs.awaitAfter(begun, this.fleet.without(first));
		this.fleet.startAndAgree();

		// Shortly before a run: the next owner must make up for it.
		Instant due = runs.byDueTime().nextDue(Instant.now().plusSeconds(1));
		awaitTime(due.minusSeconds(1));
		Instant killed = Instant.now();
		kill(second);
		runs.awaitAfter(killed, this.fleet.without(second));
		Fleet.printMeasurement("the job continues after kill -9", Duration.between(killed, Instant.now()),
				Duration.ofSeconds(3));
		runs.byDueTime().assertNoneRepeated();
		runs.byDueTime().assertNoneLost(begun, due);
	}

	@Test
	void aMemberThatWasFrozenUntilAnotherTookOverDoesNotRepeatARun() {
		JobRuns runs = start(SHORT_PERIOD);
		ClusterProcess owner = runs.awaitAfter(Instant.now());
		Instant frozen = Instant.now();
		owner.signal("STOP");
		runs.awaitAfter(frozen, this.fleet.without(owner));
		Fleet.printMeasurement("the job continues at another member after a freeze",
				Duration.between(frozen, Instant.now()), Duration.ofSeconds(14));
		// Its next run is overdue now.
		continueWithoutRepeat(owner, runs);
	}

	@Test
	@Tag("long")
	@Tag("turn-3")
	void aFrozenMemberNeverRepeatsARun() {
		JobRuns runs = start(SHORT_PERIOD);
		for (int i = 0; i < Integer.getInteger("job.freezes", 20); i++) {
			ClusterProcess owner = runs.awaitAfter(Instant.now());
			owner.signal("STOP");
			// It continues before, around and after the takeover.
			awaitTime(Instant.now().plusSeconds(List.of(4, 12, 20).get(i % 3)));
			continueWithoutRepeat(owner, runs);
		}
	}

	private void continueWithoutRepeat(ClusterProcess frozen, JobRuns runs) {
		frozen.signal("CONT");
		this.fleet.awaitCluster(this.fleet.nodes(), TIMEOUT);
		runs.awaitAfter(Instant.now());
		runs.byDueTime().assertNoneRepeated();
	}

	private static void kill(ClusterProcess node) {
		node.signal("KILL");
		assertThat(node.awaitExit(TIMEOUT)).isPresent();
	}

	private static void awaitTime(Instant time) {
		Fleet.until(() -> Instant.now().isAfter(time), TIMEOUT, () -> "it is " + time);
	}

}
