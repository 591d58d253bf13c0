package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the job of the sample once a second, in five processes that are restarted, killed
 * and frozen. No run may be repeated.
 */
@Tag("slow")
class JobIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final Fleet fleet = start();

	private final JobRuns runs = new JobRuns(this.fleet);

	private static Fleet start() {
		List<ClusterProcess> nodes = ClusterProcess.samples("job", 5);
		nodes.forEach((node) -> node.withSeeds(nodes.subList(0, 3)).with("--sample.report.cron=* * * * * *"));
		Fleet fleet = new Fleet(nodes);
		fleet.startAndAgree();
		return fleet;
	}

	@AfterEach
	void stop() {
		this.fleet.close();
	}

	@Test
	void aRollingRestartNeitherSkipsNorRepeatsARun() {
		this.runs.awaitAfter(Instant.now());
		Instant begun = Instant.now();
		Map<Instant, List<String>> runs = new TreeMap<>();
		for (ClusterProcess node : this.fleet.nodes()) {
			node.signal("TERM");
			assertThat(node.awaitExit(TIMEOUT)).hasValue(143);
			JobRuns.collect(node, runs);
			node.start();
			this.fleet.awaitCluster(this.fleet.nodes(), TIMEOUT);
		}
		this.runs.awaitAfter(Instant.now());
		this.fleet.nodes().forEach((node) -> JobRuns.collect(node, runs));
		JobRuns.assertNoneRepeated(runs);
		List<Instant> times = runs.keySet().stream().filter((time) -> time.isAfter(begun)).toList();
		assertThat(times).hasSizeGreaterThan(5);
		for (int i = 1; i < times.size(); i++) {
			assertThat(times.get(i)).isEqualTo(times.get(i - 1).plusSeconds(1));
		}
	}

	@Test
	void theJobContinuesAfterItsMemberWasKilled() {
		for (int i = 0; i < 3; i++) {
			ClusterProcess owner = this.runs.awaitAfter(Instant.now());
			Instant killed = Instant.now();
			owner.signal("KILL");
			long start = System.nanoTime();
			this.runs.awaitAfter(killed.plusSeconds(1));
			Fleet.printMeasurement("the job continues after kill -9", Duration.ofNanos(System.nanoTime() - start),
					Duration.ofSeconds(3));
			JobRuns.assertNoneRepeated(this.runs.byTime());
			owner.start();
			this.fleet.awaitCluster(this.fleet.nodes(), TIMEOUT);
		}
	}

	@Test
	void aFrozenMemberDoesNotRepeatARun() {
		freeze(4);
	}

	@Test
	@Tag("long")
	@Tag("turn-3")
	void aFrozenMemberNeverRepeatsARun() {
		for (int i = 0; i < Integer.getInteger("job.freezes", 20); i++) {
			freeze(List.of(4, 12, 20).get(i % 3));
		}
	}

	private void freeze(int seconds) {
		ClusterProcess owner = this.runs.awaitAfter(Instant.now());
		owner.signal("STOP");
		Instant until = Instant.now().plusSeconds(seconds);
		Fleet.until(() -> Instant.now().isAfter(until), TIMEOUT, () -> "the time has passed");
		owner.signal("CONT");
		this.fleet.awaitCluster(this.fleet.nodes(), TIMEOUT);
		this.runs.awaitAfter(Instant.now());
		JobRuns.assertNoneRepeated(this.runs.byTime());
	}

}
