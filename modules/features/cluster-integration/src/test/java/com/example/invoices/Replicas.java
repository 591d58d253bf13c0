package com.example.invoices;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import io.clusterboot.Cluster;
import io.clusterboot.ownership.ClusterLocks;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock.InterceptMode;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

import static org.awaitility.Awaitility.await;

/**
 * Three replicas with a nightly job, the table of ShedLock, and a seed node without the
 * job. The cluster runs in real time. The schedulers and ShedLock share a clock that
 * jumps from one night to the next.
 */
final class Replicas implements AutoCloseable {

	/** Within {@code lockAtLeastFor}. */
	static final Duration A_LITTLE_LATE = Duration.ofMinutes(1);

	/** After {@code lockAtLeastFor}. */
	static final Duration VERY_LATE = Duration.ofMinutes(30);

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final AtomicReference<Instant> now = new AtomicReference<>(
			Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(12)));

	private final Clock clock = ((InstantSource) this.now::get).withZone(ZoneOffset.UTC);

	private final DataSource database;

	private final AnnotationConfigApplicationContext seed = new AnnotationConfigApplicationContext();

	private final List<Replica> running = new ArrayList<>();

	/** The replicas whose turn comes while the present run is in progress. */
	private final Queue<Replica> simultaneous = new ConcurrentLinkedQueue<>();

	private final AtomicInteger runs = new AtomicInteger();

	private final List<Night> nights = new ArrayList<>();

	private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

	private Instant due = this.now.get().plus(Duration.ofHours(14));

	private InterceptMode mode;

	Replicas(DataSource database) {
		this.database = database;
	}

	void start(Release release, InterceptMode mode) throws InterruptedException {
		this.mode = mode;
		ClockProvider.setClock(this.clock);
		new JdbcTemplate(this.database).execute("CREATE TABLE shedlock (name VARCHAR(64) PRIMARY KEY, "
				+ "lock_until TIMESTAMP NOT NULL, locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL)");
		TestPropertyValues.of("clusterboot.port=0", "clusterboot.shutdown-delay=0").applyTo(this.seed);
		this.seed.register(Release.Starter.class);
		this.seed.refresh();
		while (this.running.size() < 3) {
			add(release);
		}
		awaitOwnerOf(this.due);
	}

	/** A rolling update, with each kind of night after each replica. */
	void updateTo(Release release) throws InterruptedException {
		for (int replaced = 0; replaced < this.running.size(); replaced++) {
			replaceOldest(release);
			passNights();
		}
	}

	/** Replaces a replica while a run is overdue, which the next owner makes up for. */
	void replaceOldest(Release release) throws InterruptedException {
		beginNight(withoutOnOneMember(), VERY_LATE);
		this.running.remove(0).context().close();
		add(release);
		endNight(VERY_LATE);
	}

	/** Each replica comes first once. Then the owner of the job is late. */
	void passNights() {
		List<Replica> order = new ArrayList<>(this.running);
		for (int first = 0; first < order.size(); first++) {
			Collections.rotate(order, 1);
			beginNight(order, Duration.ZERO);
			endNight(Duration.ZERO);
		}
		for (Duration delay : List.of(A_LITTLE_LATE, VERY_LATE)) {
			beginNight(withoutOnOneMember(), delay);
			endNight(delay);
		}
	}

	void dropTable() {
		new JdbcTemplate(this.database).execute("DROP TABLE IF EXISTS shedlock");
	}

	List<Night> nights() {
		return this.nights;
	}

	List<RuntimeException> failures() {
		return this.failures;
	}

	private List<Replica> withoutOnOneMember() {
		return this.running.stream().filter((replica) -> !replica.release().hasOnOneMember()).toList();
	}

	private void beginNight(List<Replica> punctual, Duration delayOfOthers) {
		this.now.set(this.due);
		this.simultaneous.addAll(punctual);
		runSimultaneous();
		this.now.set(this.due.plus(delayOfOthers));
	}

	private void runSimultaneous() {
		for (Replica replica = this.simultaneous.poll(); replica != null; replica = this.simultaneous.poll()) {
			replica.scheduler().runDueTasks();
		}
	}

	/** ShedLock lets the thread that holds a lock pass, so the others need another. */
	private void sendAll() {
		this.runs.incrementAndGet();
		CompletableFuture.runAsync(this::runSimultaneous, (task) -> new Thread(task).start()).join();
	}

	private void endNight(Duration delay) {
		this.due = this.due.plus(Duration.ofDays(1));
		awaitOwnerOf(this.due);
		this.nights.add(new Night(this.running.stream().map(Replica::release).toList(), delay, this.runs.getAndSet(0)));
	}

	/** Lets the owner, if the job needs one, do what is due and plan the next run. */
	private void awaitOwnerOf(Instant next) {
		List<ManualScheduler> schedulers = this.running.stream()
			.filter((replica) -> replica.release().hasOnOneMember())
			.map(Replica::scheduler)
			.toList();
		await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20)).until(() -> {
			// a job that the leader has not confirmed tries again a moment later
			this.now.updateAndGet((time) -> time.plusMillis(20));
			schedulers.forEach(ManualScheduler::runDueTasks);
			return schedulers.isEmpty() || schedulers.stream().anyMatch((scheduler) -> scheduler.hasTaskAt(next));
		});
	}

	private void add(Release release) throws InterruptedException {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		ManualScheduler scheduler = new ManualScheduler(this.clock, this.failures::add);
		this.running.add(new Replica(release, context, scheduler));
		TestPropertyValues
			.of("clusterboot.port=0", "clusterboot.shutdown-delay=0",
					"clusterboot.seed-nodes=" + this.seed.getBean(Cluster.class).self().address())
			.applyTo(context);
		context.getBeanFactory().registerSingleton("dataSource", this.database);
		context.registerBean("taskScheduler", TaskScheduler.class, () -> scheduler);
		context.registerBean(Release.Invoices.class, () -> this::sendAll);
		context.registerBean("invoiceJob", release.job());
		context.register(Scheduling.class);
		release.configurations(this.mode).forEach(context::register);
		context.refresh();
		for (ClusterLocks locks : context.getBeansOfType(ClusterLocks.class).values()) {
			locks.acquire("joined", TIMEOUT).close();
		}
	}

	@Override
	public void close() {
		ClockProvider.setClock(Clock.systemUTC());
		this.running.forEach((replica) -> replica.context().close());
		this.seed.close();
		dropTable();
	}

	/**
	 * One due time of the job.
	 *
	 * @param releases what the replicas ran at its end
	 * @param delay how late the replicas with {@code @OnOneMember} were
	 * @param runs how often the invoices were sent
	 */
	record Night(List<Release> releases, Duration delay, int runs) {
	}

	private record Replica(Release release, AnnotationConfigApplicationContext context, ManualScheduler scheduler) {
	}

	@EnableScheduling
	static class Scheduling {

	}

}
