package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Kills the owner of the job of the sample on loopback, where a refused connection proves
 * a crash. {@link HistoryIT} applies the other faults, between machines.
 */
@Tag("long")
class JobIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	/** Longer than the takeover after a crash, which thus fits between two runs. */
	private static final Duration PERIOD = Duration.ofSeconds(10);

	private final Fleet fleet = new Fleet(ClusterProcess.samples("job", 5));

	@AfterEach
	void stop() {
		this.fleet.close();
	}

	@Test
	void aCrashBetweenTwoRunsNeitherRepeatsNorSkipsOne() {
		this.fleet.nodes().forEach((node) -> node.withSeeds(this.fleet.nodes().subList(0, 3)));
		JobRuns runs = JobRuns.every(PERIOD, this.fleet);
		this.fleet.startAndAgree();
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
		// It takes 3 s on loopback, and at least 6.7 s if the lease has to end.
		Fleet.assertWithin("the job continues after kill -9", Duration.between(killed, Instant.now()),
				Duration.ofSeconds(6));
		runs.byDueTime().assertNoneRepeated();
		runs.byDueTime().assertNoneLost(begun, due);
	}

	private static void kill(ClusterProcess node) {
		node.signal("KILL");
		assertThat(node.awaitExit(TIMEOUT)).isPresent();
	}

	private static void awaitTime(Instant time) {
		Fleet.until(() -> Instant.now().isAfter(time), TIMEOUT, () -> "it is " + time);
	}

}
