package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

import io.clusterboot.system.History.Work;

import static org.assertj.core.api.Assertions.assertThat;

/** Measures what a fault costs the work of a {@link Deployment}. */
final class Outage {

	/** The aim for the keys of a member that has failed. */
	static final Duration OWNER = Duration.ofSeconds(8);

	/** The same if the member was the leader. */
	static final Duration LEADER = Duration.ofSeconds(11);

	private static final Duration BUSY_MACHINE_ALLOWANCE = Duration.ofSeconds(2);

	/** A lease of this age no longer depends on the fault before it, or on the start. */
	private static final Duration SETTLING = Duration.ofSeconds(3);

	private final Deployment deployment;

	Outage(Deployment deployment) {
		this.deployment = deployment;
		deployment.recover();
	}

	/**
	 * Measures how long the other replicas wait for the lock of a victim. Their own work
	 * must continue.
	 * @param length the shortest time for which the fault lasts
	 */
	void takeover(String what, ClusterProcess victim, Supplier<Fault> fault, Duration length, Duration aim) {
		String key = this.deployment.askForLockOf(victim);
		List<Long> processes = this.deployment.without(victim).stream().map(ClusterProcess::pid).toList();
		Instant start = settle();
		Fault begun = fault.get();
		Duration takeover = Duration.between(start, this.deployment.awaitWork(key, start));
		Deployment.waitUntil(start.plus(length));
		this.deployment.awaitWork(Workload.TILL, Instant.now());
		begun.end();
		this.deployment.recover();
		Duration gap = this.deployment.history().longestGap(Workload.TILL, start, Instant.now());
		List<Work> interrupted = this.deployment.history()
			.interruptedSince(start)
			.stream()
			.filter((work) -> processes.contains(work.process()))
			.toList();
		System.out.printf(
				"measured: %s: %s: longest wait for the contended lock: %d ms, interrupted on survivors: %d%n",
				this.deployment, what, gap.toMillis(), interrupted.size());
		print(what + ", until another replica has its lock", takeover, aim);
		assertThat(interrupted).as("interrupted on survivors when %s", what).isEmpty();
	}

	/** Measures a fault that must neither stop nor interrupt any work. */
	void unnoticed(String what, Supplier<Fault> fault, Duration length) {
		Instant start = settle();
		Fault begun = fault.get();
		Deployment.waitUntil(Instant.now().plus(length));
		begun.end();
		this.deployment.recover();
		Instant end = settle();
		History history = this.deployment.history();
		System.out.printf("measured: %s: %s: longest pause of the job: %d ms, interrupted: %d%n", this.deployment, what,
				history.longestGap(Workload.REPORT, start, end).toMillis(), history.interruptedSince(start).size());
		print(what + ", longest wait for the contended lock", history.longestGap(Workload.TILL, start, end),
				Duration.ZERO);
		assertThat(history.interruptedSince(start)).as("interrupted when %s", what).isEmpty();
	}

	Instant settle() {
		Deployment.waitUntil(Instant.now().plus(SETTLING));
		return Instant.now();
	}

	/**
	 * Prints a time, and fails if it misses its aim by more than a busy machine explains.
	 */
	void print(String what, Duration taken, Duration aim) {
		Duration limit = aim.plus(BUSY_MACHINE_ALLOWANCE);
		System.out.printf("measured: %s: %s: %d ms (aim: %d ms, limit: %d ms)%n", this.deployment, what,
				taken.toMillis(), aim.toMillis(), limit.toMillis());
		assertThat(taken).as(what).isLessThanOrEqualTo(limit);
	}

}
