package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.system.History.Work;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives the replicas of a {@link Deployment} their {@link Partitions}, and checks that
 * each of them runs again in time. The {@link History} checks that none runs twice.
 */
final class PartitionRuns {

	/** How much longer than a lock a partition may wait, also on a busy machine. */
	private static final Duration AFTER_A_LOCK = Duration.ofSeconds(5);

	private static final int SIZE = 8;

	private final Deployment deployment;

	PartitionRuns(Deployment deployment) {
		this.deployment = deployment;
		setSize(SIZE);
	}

	/** Waits until each partition runs. Call it once locks work, after any faults. */
	void awaitAll() {
		Instant now = Instant.now();
		Fleet.until(() -> idleSince(now, this.deployment.nodes()).isEmpty(), AFTER_A_LOCK,
				() -> "these run again: " + idleSince(now, this.deployment.nodes()));
	}

	/** Waits until a replica runs a partition, so that its failure costs something. */
	void awaitShare(ClusterProcess host) {
		Instant now = Instant.now();
		Fleet.until(() -> idleSince(now, List.of(host)).size() < SIZE, Deployment.TIMEOUT,
				() -> host + " runs a partition");
	}

	/**
	 * Waits until some replicas have run all partitions, and checks how long that took.
	 * @param ofALock the time that is promised for a lock after this fault
	 */
	void awaitTakeover(String fault, List<ClusterProcess> others, Instant start, Duration ofALock) {
		Fleet.until(() -> idleSince(start, others).isEmpty(), ofALock.plus(AFTER_A_LOCK),
				() -> others + " take over " + idleSince(start, others));
		// An owner that is cut off works on for a while, which does not add to the time.
		History ofOthers = new History(
				this.deployment.history().all().stream().filter((work) -> work.isOf(others)).toList(), List.of());
		assertGaps(fault + ", until its partitions run", ofOthers, start, ofALock);
	}

	/**
	 * Checks each pause between the runs of a partition since a time.
	 * @param ofALock the time that is promised for a lock after this fault
	 */
	void assertPauses(String fault, Instant since, Duration ofALock) {
		assertGaps(fault + ", longest pause of a partition", this.deployment.history(), since, ofALock);
	}

	private void assertGaps(String what, History history, Instant since, Duration ofALock) {
		Fleet.assertWithin(this.deployment + ": " + what,
				history.longestGap(Partitions.keys(SIZE), since, Instant.now()), ofALock.plus(AFTER_A_LOCK));
	}

	void growAtNextStarts() {
		setSize(SIZE + 1);
	}

	/**
	 * Checks that the larger range runs, and has waited for the end of the smaller one.
	 * Call it when each replica has restarted once.
	 */
	void assertGrown() {
		List<ClusterProcess> nodes = this.deployment.nodes();
		this.deployment.awaitWorkAt(nodes, Partitions.PREFIX + SIZE, Instant.EPOCH, AFTER_A_LOCK);
		assertThat(this.deployment.history().earlyPartitionsOf(nodes.stream().map(ClusterProcess::pid).toList()))
			.as("work of the new range before the end of the old one")
			.isEmpty();
	}

	/** Waits until each tenant has had each cron run that was due since a time. */
	void assertNoCronRunLost(Instant since) {
		Instant now = Instant.now();
		assertThat(now).as("a period after %s", since).isAfter(since.plus(Partitions.CRON_PERIOD));
		Fleet.until(() -> missingCronRuns(since, now).isEmpty(), Partitions.CRON_PERIOD,
				() -> "these cron runs take place: " + missingCronRuns(since, now));
	}

	private List<String> missingCronRuns(Instant after, Instant until) {
		History history = this.deployment.history();
		List<String> missing = new ArrayList<>();
		for (String tenant : Partitions.TENANTS) {
			for (int offset : Partitions.CRON_OFFSETS) {
				String key = Partitions.cronKey(tenant, offset);
				List<Instant> done = history.of(key).stream().map(Work::due).toList();
				Stream
					.iterate(Partitions.lastDue(offset, until), after::isBefore,
							(due) -> due.minus(Partitions.CRON_PERIOD))
					.filter((due) -> !done.contains(due))
					.forEach((due) -> missing.add(key + " at " + due));
			}
		}
		return missing;
	}

	private void setSize(int size) {
		this.deployment.nodes().forEach((node) -> node.withProperty(Partitions.SIZE, String.valueOf(size)));
	}

	/** Returns the partitions that none of some replicas has worked for after a time. */
	private List<String> idleSince(Instant time, List<ClusterProcess> hosts) {
		List<String> busy = this.deployment.history()
			.all()
			.stream()
			.filter((work) -> work.end().isAfter(time) && work.isOf(hosts))
			.map(Work::key)
			.toList();
		return Partitions.keys(SIZE).stream().filter((key) -> !busy.contains(key)).toList();
	}

}
