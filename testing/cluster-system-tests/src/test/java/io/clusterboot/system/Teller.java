package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.system.Accounts.Account;
import io.clusterboot.system.Deposit.Outcome;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.Assert;
import org.springframework.util.function.ThrowingConsumer;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Makes deposits to {@link Accounts} at a constant rate, however long they take. Each has
 * a thread of its own, like a web request, and none is tried twice.
 */
@RestController
class Teller implements SmartLifecycle {

	/** Stops when a web server finishes its requests. */
	static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 1024;

	/** They receive half of the deposits, so that a stale balance is soon written. */
	private static final int BUSY_ACCOUNTS = 100;

	/** Bounds the number of threads that start after a freeze. */
	private static final Duration LONGEST_BACKLOG = Duration.ofSeconds(5);

	private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

	private final ExecutorService callers = Executors.newCachedThreadPool();

	private final ClusterEntities entities;

	private final DepositJournal.Recorder recorder;

	private final int accounts;

	private final long delayMillis;

	private final int writePercent;

	private final int rollbackPercent;

	private Future<?> schedule = CompletableFuture.completedFuture(null);

	private volatile boolean running;

	Teller(ClusterEntities entities, DepositJournal.Recorder recorder, @Value("${" + Accounts.COUNT + "}") int accounts,
			@Value("${accounts.delay-millis:0}") long delayMillis,
			@Value("${accounts.write-percent:100}") int writePercent,
			@Value("${accounts.rollback-percent:0}") int rollbackPercent) {
		this.entities = entities;
		this.recorder = recorder;
		this.accounts = accounts;
		this.delayMillis = delayMillis;
		this.writePercent = writePercent;
		this.rollbackPercent = rollbackPercent;
	}

	@PutMapping("/deposits/{perSecond}")
	synchronized void setRate(@PathVariable int perSecond) {
		this.schedule.cancel(false);
		if (perSecond == 0) {
			// A deposit that has just become due is in the journal when this returns.
			CompletableFuture.runAsync(() -> {
			}, this.clock).join();
			return;
		}
		Duration period = Duration.ofSeconds(1).dividedBy(perSecond);
		Iterator<Instant> dueTimes = Stream.iterate(Instant.now(), (due) -> due.plus(period)).iterator();
		this.schedule = this.clock.scheduleAtFixedRate(() -> onDue(dueTimes.next()), 0, period.toNanos(),
				TimeUnit.NANOSECONDS);
	}

	private void onDue(Instant due) {
		if (due.plus(LONGEST_BACKLOG).isAfter(Instant.now())) {
			String deposit = this.recorder.onBegun(due);
			this.callers.execute(() -> deposit(deposit));
		}
	}

	private void deposit(String deposit) {
		SplittableRandom random = new SplittableRandom(deposit.hashCode());
		int amount = 1 + random.nextInt(1000);
		boolean busy = random.nextBoolean();
		long delay = (busy && random.nextInt(3) == 0) ? this.delayMillis : 0;
		try {
			Account account = account(random.nextInt(busy ? BUSY_ACCOUNTS : this.accounts));
			if (random.nextInt(100) < this.rollbackPercent) {
				this.recorder.onAnswered(deposit, Outcome.ROLLED_BACK, account.depositAndRollBack(deposit, amount));
			}
			else if (random.nextInt(100) < this.writePercent) {
				this.recorder.onAnswered(deposit, Outcome.CONFIRMED, account.deposit(deposit, amount, delay));
			}
			else {
				this.recorder.onAnswered(deposit, Outcome.DRY_RUN, account.dryRun());
			}
		}
		catch (RuntimeException ex) {
			this.recorder.onFailed(deposit, ex);
		}
	}

	/** Returns the balances that some entities have in memory. */
	@GetMapping("/balances/{first}/{count}")
	String balances(@PathVariable int first, @PathVariable int count) {
		List<CompletableFuture<String>> balances = IntStream.range(first, first + count)
			.mapToObj((id) -> CompletableFuture.supplyAsync(() -> id + "=" + account(id).balance(), this.callers))
			.toList();
		return balances.stream().map(CompletableFuture::join).collect(Collectors.joining("\n"));
	}

	private Account account(int id) {
		return this.entities.get(Account.class, String.valueOf(id));
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = false;
		List.of(this.clock, this.callers).forEach(ThrowingConsumer.of((executor) -> {
			executor.shutdown();
			Assert.state(executor.awaitTermination(1, TimeUnit.MINUTES), "A deposit has not ended");
		}));
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
