package io.clusterboot.system;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

import io.clusterboot.system.History.Freeze;
import io.clusterboot.system.History.Work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/**
 * Lets the replicas of a {@link Deployment} use all features, and checks what each of
 * them promises under any fault.
 * <ul>
 * <li>Jobs and locks: {@link History}
 * <li>Entities: {@link Bank}
 * <li>Entities that are always on: {@link History} and {@link PartitionRuns}
 * <li>Locks in transactions: {@link Sales}
 * <li>Deadlines: {@link Offers}
 * <li>Topics and events: {@link Announcements}
 * <li>Caches: {@link CatalogJournal}
 * <li>Rate limits: {@link QuotaJournal}
 * </ul>
 */
final class Promises {

	private static final int DEPOSITS_PER_SECOND = 45;

	private static final int ACCOUNTS = 300;

	/** Three times the longest run of the {@link Workload}. */
	private static final Duration MAX_RUN_TIME = Duration.ofSeconds(6);

	private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

	private final Deployment deployment;

	private final Database database;

	private final Bank bank;

	private final PartitionRuns partitions;

	private final Announcements announcements;

	private final CatalogJournal catalog;

	private final QuotaJournal quotas;

	/** Starts the replicas, and returns when all features work. */
	Promises(Deployment deployment) throws IOException, InterruptedException {
		this.deployment = deployment;
		String name = deployment.toString();
		this.database = new Database(deployment.provideDatabase());
		this.bank = new Bank(name, nodes(), this.database.url(), DEPOSITS_PER_SECOND, ACCOUNTS);
		this.partitions = new PartitionRuns(deployment);
		this.announcements = new Announcements(name, TopicAnnouncer.TOPIC, EventAnnouncer.TOPIC);
		deployment.bystanders().forEach(this.announcements::addBystander);
		this.catalog = new CatalogJournal(name);
		this.quotas = new QuotaJournal(name, nodes());
		this.catalog.prepare(this.database, nodes());
		Sales.prepare(this.database, nodes());
		Offers.prepare(this.database, nodes());
		// With the delay, a fault finds calls that have started and have yet to write.
		nodes().forEach((node) -> node.with(this.announcements.arguments())
			.with("--accounts.delay-millis=200", "--accounts.rollback-percent=5"));
		nodes().forEach((node) -> node.with("--clusterboot.watchdog.max-run-time=" + MAX_RUN_TIME,
				"--clusterboot.watchdog.grace-period=" + GRACE_PERIOD));
		// A bystander starts faster, and would always be the first leader.
		deployment.start(nodes());
		deployment.recover();
		this.bank.open(nodes());
		recover();
	}

	Bank bank() {
		return this.bank;
	}

	PartitionRuns partitions() {
		return this.partitions;
	}

	CatalogJournal catalog() {
		return this.catalog;
	}

	QuotaJournal quotas() {
		return this.quotas;
	}

	Announcements announcements() {
		return this.announcements;
	}

	/**
	 * Starts the replicas that do not run, and waits until all features work on all of
	 * them. Fails if a promise was broken so far.
	 */
	void recover() {
		Instant healed = Instant.now();
		this.deployment.recover();
		this.partitions.awaitAll();
		this.bank.depositFrom(nodes());
		this.bank.awaitService(nodes());
		this.announcements.awaitDelivery(nodes());
		this.catalog.awaitHits(nodes());
		Sales.check(this.database);
		Offers.check(this.database, healed);
		Splits.awaitEnd(nodes());
		assertThat(this.deployment.members()).as("members that fail liveness")
			.filteredOn(ClusterProcess::failsLiveness)
			.isEmpty();
		System.out.printf("%s %s: all features work again after %d ms%n", Instant.now(), this.deployment,
				Duration.between(healed, Instant.now()).toMillis());
	}

	/** Waits until a replica with a blocked run asks its platform for a restart. */
	void awaitFailedLiveness(ClusterProcess node) {
		Fleet.untilAnswered(node::failsLiveness, MAX_RUN_TIME.plus(GRACE_PERIOD).plus(Fleet.ALLOWANCE.multipliedBy(2)),
				() -> node + " fails liveness");
	}

	/** Stops the deposits, checks the whole history, and prints its figures. */
	void audit() {
		recover();
		History history = this.deployment.history();
		long runs = history.all().stream().filter((work) -> work.due() != null).count();
		System.out.printf(
				"measured: %s: %d holds, %d runs, %d runs and instances of partitions, %d interrupted, %d of thawed owners%n",
				this.deployment, history.all().stream().filter(Work::isHold).count(), runs,
				history.all().stream().filter(Work::isOfPartition).count(),
				history.interruptedSince(Instant.EPOCH).size(), history.ofThawedOwners().size());
		this.announcements.print(this.deployment.toString());
		this.catalog.print(this.deployment.toString());
		int expired = Offers.check(this.database, Instant.now());
		System.out.printf("measured: %s: %s sales, %d deadlines%n", this.deployment, Sales.check(this.database),
				expired);
		this.quotas.assertExact(nodes());
		this.quotas.audit();
		assertThat(expired).as("deadlines").isPositive();
		assertThat(this.bank.journal().deposits()).map(Deposit::outcome).contains(Deposit.Outcome.ROLLED_BACK);
		assertAll(() -> this.bank.audit(nodes()), this::assertCallsEndInTime);
	}

	/**
	 * Waits until each replica reports the last runs of a job as the journal has them.
	 */
	void awaitRunsReported(String job, Instant since) {
		List<String> runs = this.deployment.history()
			.of(job)
			.stream()
			.map(Work::due)
			.filter(since::isBefore)
			.map((due) -> due + " succeeded")
			.toList();
		// Members keep 20 runs, and the job goes on meanwhile.
		List<String> last = runs.subList(Math.max(0, runs.size() - 15), runs.size());
		assertThat(last).as("runs of %s since %s", job, since).isNotEmpty();
		for (ClusterProcess node : nodes()) {
			Fleet.until(() -> reportedRuns(node, job).containsAll(last), Duration.ofSeconds(20),
					() -> "%s reports %s, and not only %s".formatted(node, last, reportedRuns(node, job)));
		}
	}

	private static List<String> reportedRuns(ClusterProcess node, String job) {
		return node.get("/actuator/cluster/jobs")
			.stream()
			.flatMap((all) -> all.path("jobs").valueStream())
			.filter((summary) -> summary.path("name").asString().equals(job))
			.flatMap((summary) -> node.get("/actuator/cluster/jobs/" + summary.path("id").asString()).stream())
			.flatMap((details) -> details.path("runs").valueStream())
			.map((run) -> run.path("due").asString() + " " + run.path("outcome").asString())
			.toList();
	}

	private void assertCallsEndInTime() {
		Function<Deposit, Duration> length = (deposit) -> timeAwake(deposit, this.deployment.freezes());
		Deposit longest = Collections.max(this.bank.journal().deposits(), Comparator.comparing(length));
		Fleet.assertWithin(this.deployment + ": longest call, " + longest.id(), length.apply(longest),
				Defaults.ENTITY_TIMEOUT.plus(Fleet.ALLOWANCE));
	}

	/** Returns how long a call took after the last freeze of its caller. */
	private static Duration timeAwake(Deposit deposit, List<Freeze> freezes) {
		Instant awake = freezes.stream()
			.filter((freeze) -> freeze.process() == deposit.caller())
			.map(Freeze::end)
			.filter((thawed) -> thawed.isAfter(deposit.start()) && thawed.isBefore(deposit.end()))
			.max(Comparator.naturalOrder())
			.orElse(deposit.start());
		return Duration.between(awake, deposit.end());
	}

	private List<ClusterProcess> nodes() {
		return this.deployment.nodes();
	}

}
