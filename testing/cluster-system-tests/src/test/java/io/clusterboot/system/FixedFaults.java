package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

import io.clusterboot.system.Deposit.Outcome;
import io.clusterboot.system.History.Work;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applies one fault at a time to a {@link Deployment}. In addition to the
 * {@link Promises} that hold under any fault, it checks what this fault may cost.
 */
final class FixedFaults {

	/** The time in which the keys of a member that has failed pass on. */
	private static final Duration OWNER = Duration.ofSeconds(8);

	/** The same if the member was the leader. */
	private static final Duration LEADER = Duration.ofSeconds(11);

	/** For six busy processes on two cores. A further lease or vote takes 5 s. */
	private static final Duration ALLOWANCE = Duration.ofSeconds(4);

	/** Longer than the lease of an owner and the short lease at the witness. */
	private static final Duration DATABASE_OUTAGE = Duration.ofSeconds(15);

	/** Long enough for a member that counts as unreachable to be removed. */
	private static final Duration OVERLOAD = Duration.ofSeconds(20);

	/** Too short for a member to be unreachable. */
	private static final Duration BRIEF = Duration.ofSeconds(2);

	private final Deployment deployment;

	private final Promises promises;

	private final Bank bank;

	private final PartitionRuns partitions;

	private final Announcements announcements;

	private final Instant begin = Instant.now();

	FixedFaults(Deployment deployment, Promises promises) {
		this.deployment = deployment;
		this.promises = promises;
		this.bank = promises.bank();
		this.partitions = promises.partitions();
		this.announcements = promises.announcements();
	}

	/**
	 * Deadlocks a replica that has a job. It keeps its keys, because their work may still
	 * run, and fails liveness. Then it is killed, as its platform would do.
	 */
	void deadlockAndKill(ClusterProcess victim) {
		this.deployment.move(Workload.REPORT, victim);
		String desk = this.deployment.askForLockOf(victim);
		announce(victim + " deadlocks");
		this.deployment.deadlock(victim);
		Fleet.untilAnswered(() -> this.deployment.hasBlockedRun(victim), Deployment.TIMEOUT, () -> "a run is blocked");
		Instant blocked = Instant.now();
		this.promises.awaitFailedLiveness(victim);
		assertThat(this.deployment.history().all())
			.filteredOn((work) -> work.start().isAfter(blocked) && !work.isOf(List.of(victim)))
			.map(Work::key)
			.as("keys that others have used during the deadlock")
			.doesNotContain(desk, Workload.REPORT);
		kill(victim);
	}

	/** Kills a replica behind a proxy. The others are notified of a gap. */
	private void kill(ClusterProcess victim) {
		long process = victim.pid();
		withoutFencing(
				() -> replace("is killed", victim, (node) -> this.deployment.killBehindProxy(node, false)).end());
		this.announcements.awaitGap(this.deployment.without(victim), process);
	}

	/** Freezes a replica until it is replaced. Only then may a token reject a write. */
	void freeze(ClusterProcess victim) {
		replace("is frozen", victim, this.deployment::freeze).end();
		this.promises.recover();
	}

	/**
	 * Closes the cluster port of a replica until it is removed, and both sides report the
	 * split. They keep serving, and their caches keep the bound.
	 */
	void closePort(ClusterProcess victim) {
		withoutFencing(() -> {
			List<ClusterProcess> others = this.deployment.without(victim);
			Fault closed = replace("has a closed port", victim, this.deployment::closePort);
			this.deployment.fleet()
				.await(others, Deployment.TIMEOUT, victim + " is removed",
						(report) -> report.member(victim.address()).isEmpty());
			this.promises.catalog().awaitReads(this.deployment.nodes());
			others.forEach((other) -> Splits.awaitDegraded(Alarms.SPLIT, other, victim));
			Splits.awaitDegraded(Alarms.SPLIT, victim, others.toArray(ClusterProcess[]::new));
			closed.end();
		});
	}

	/** Drops the packets of a replica until its calls have failed at their deadline. */
	void cut(ClusterProcess victim) {
		withoutFencing(() -> {
			Fault cut = replace("is cut off", victim, (node) -> isolate(Firewall.DROP, node));
			Instant replaced = Instant.now();
			Fleet.until(
					() -> this.bank.journal()
						.deposits()
						.stream()
						.anyMatch((deposit) -> deposit.outcome() == Outcome.NOT_HANDLED
								&& deposit.end().isAfter(replaced)),
					Defaults.ENTITY_TIMEOUT.multipliedBy(3), () -> "a call fails as not handled");
			cut.end();
		});
	}

	/** Cuts a replica off and freezes it, both too briefly to lose a message. */
	void disturb(ClusterProcess victim) {
		announce(victim + " is briefly cut off and frozen");
		this.announcements.forgetGaps();
		Instant start = Instant.now();
		endAfter(BRIEF, isolate(Firewall.DROP, victim));
		this.promises.recover();
		endAfter(BRIEF, this.deployment.freeze(victim));
		this.promises.recover();
		this.announcements.assertNoGap();
		this.partitions.assertPauses("brief faults", start, BRIEF);
	}

	/** Overloads all replicas. They are slow, but none loses its work or its place. */
	void overload() {
		announce("all replicas are overloaded");
		ClusterProcess leader = this.deployment.leader();
		this.announcements.forgetGaps();
		Instant start = Instant.now();
		withoutFencing(() -> endAfter(OVERLOAD,
				Fault.all(this.deployment.nodes().stream().map(this.deployment::overload).toList())));
		History history = this.deployment.history();
		assertThat(this.deployment.leader()).as("the leader after the overload").isEqualTo(leader);
		assertThat(history.interruptedSince(start)).as("interrupted by the overload").isEmpty();
		assertInTime("longest pause of a job in the overload",
				history.longestGap(Workload.REPORT, start, start.plus(OVERLOAD)), OWNER);
		this.partitions.assertPauses("overload", start, OWNER);
		this.announcements.assertNoGap();
	}

	/** Stops the database. Jobs, locks and topics do not notice it. */
	void stopDatabase() {
		announce("the database is away");
		Instant start = Instant.now();
		withoutFencing(() -> endAfter(DATABASE_OUTAGE, this.deployment.stopDatabase()));
		History history = this.deployment.history();
		assertThat(history.interruptedSince(start)).as("interrupted without the database").isEmpty();
		assertInTime("longest wait for a lock without the database",
				history.longestGap(Workload.TILL, start, start.plus(DATABASE_OUTAGE)), Duration.ZERO);
		assertInTime("longest pause of a job without the database",
				history.longestGap(Workload.REPORT, start, start.plus(DATABASE_OUTAGE)), Duration.ofSeconds(1));
		this.partitions.assertPauses("no database", start, Duration.ZERO);
	}

	/**
	 * Restarts each replica, with one more partition. No call fails, no message or run is
	 * lost, and no alarm is raised.
	 */
	void restartAll() {
		this.announcements.forgetGaps();
		Instant start = Instant.now();
		this.partitions.growAtNextStarts();
		try (Alarms ignored = new Alarms(this.deployment.members())) {
			for (ClusterProcess node : this.deployment.nodes()) {
				announce(node + " restarts");
				this.announcements.onStopping(node);
				withoutFencing(() -> this.bank.terminate(node, this.deployment.without(node)));
			}
		}
		Instant end = Instant.now();
		this.partitions.assertPauses("rolling restart", start, Duration.ZERO);
		this.partitions.assertGrown();
		this.announcements.assertNoGap();
		this.bank.awaitEnd(this.deployment.nodes(), end);
		this.bank.assertNoneFailedBetween(start, end);
		this.deployment.awaitWork(Workload.REMINDERS, end);
		RunsByDueTime runs = new RunsByDueTime(Workload.REMINDER_PERIOD);
		this.deployment.history().of(Workload.REMINDERS).forEach((run) -> runs.add(run.due(), "" + run.process()));
		runs.assertNoneLost(start, end);
		this.promises.awaitRunsReported(Workload.REMINDERS, start);
		this.partitions.assertNoCronRunLost(start);
	}

	/** Checks the time between the faults too, in which replicas return. */
	void assertPartitionsRanThroughout() {
		this.partitions.assertPauses("all faults", this.begin, LEADER);
	}

	/**
	 * Begins a fault, and returns when the other replicas have taken over the work of its
	 * victim. Their own work must continue.
	 */
	private Fault replace(String state, ClusterProcess victim, Function<ClusterProcess, Fault> fault) {
		this.bank.awaitShare(victim);
		this.partitions.awaitShare(victim);
		boolean leads = victim.equals(this.deployment.leader());
		String what = (leads ? "the leader " : "a follower ") + state;
		Duration promised = leads ? LEADER : OWNER;
		List<ClusterProcess> others = this.deployment.without(victim);
		String key = this.deployment.askForLockOf(victim);
		announce(what + ": " + victim);
		Instant start = Instant.now();
		Fault begun = fault.apply(victim);
		Duration untilService = Duration.between(start, Instant.now()).plus(this.bank.awaitService(others));
		// The others need two seconds for the deposits that show it.
		assertInTime(what + ", until its entities answer", untilService, promised.plusSeconds(2));
		assertInTime(what + ", until its lock passes on",
				Duration.between(start, this.deployment.awaitWork(key, start)), promised);
		Instant run = this.deployment.awaitWork(Workload.REPORT, Instant.now());
		assertInTime(what + ", longest pause of a job",
				this.deployment.history().longestGap(Workload.REPORT, start, run), promised);
		this.partitions.awaitTakeover(what, others, start, promised);
		assertThat(this.deployment.history().interruptedSince(start)).map(Work::process)
			.as("processes with interrupted work when %s", what)
			.doesNotContainAnyElementsOf(others.stream().map(ClusterProcess::pid).toList());
		return begun;
	}

	/** Without a pause, the lease alone must prevent a second instance of an entity. */
	private void withoutFencing(Runnable fault) {
		int fenced = this.bank.journal().fencedWrites();
		fault.run();
		this.promises.recover();
		assertThat(this.bank.journal().fencedWrites() - fenced).as("writes that only the token has stopped").isZero();
	}

	private Fault isolate(Firewall firewall, ClusterProcess victim) {
		return firewall.isolate(victim, this.deployment.membersWithout(victim));
	}

	private static void endAfter(Duration time, Fault fault) {
		Deployment.waitUntil(Instant.now().plus(time));
		fault.end();
	}

	private void announce(String fault) {
		System.out.printf("%s %s: %s%n", Instant.now(), this.deployment, fault);
	}

	private void assertInTime(String what, Duration taken, Duration promised) {
		Fleet.assertWithin(this.deployment + ": " + what, taken, promised.plus(ALLOWANCE));
	}

}
