package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.entities.EntityTimer;
import io.clusterboot.internal.entities.protocol.Mailbox;
import io.clusterboot.internal.entities.protocol.ScheduledRun;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** One instance of an entity: the object of the application, and its timers. */
final class EntityInstance implements EntityContext {

	private static final int MAX_TIMERS = 1000;

	/** Many calls share one passivation, which may take much longer than a call. */
	private static final long SAVE_AFTER_MS = 1000;

	private final EntityWorkers workers;

	final EntityType type;

	final Mailbox mailbox;

	private final long token;

	/** Only turns use it, which follow each other through the lock of the workers. */
	private @Nullable Object entity;

	/** Null until the first timer. The lock of the workers guards it. */
	private @Nullable Map<Timer, ScheduledFuture<?>> timers;

	private boolean destroyed;

	/** Only turns use it. */
	private boolean savesSoon;

	/** The thread that runs a turn. The lock of the workers guards it. */
	@Nullable Thread thread;

	EntityInstance(EntityWorkers workers, EntityType type, Mailbox mailbox, long token) {
		this.workers = workers;
		this.type = type;
		this.mailbox = mailbox;
		this.token = token;
	}

	Object entity() {
		return Objects.requireNonNull(this.entity);
	}

	void activate() {
		this.entity = this.type.create().get();
		if (this.entity instanceof EntityLifecycle lifecycle) {
			lifecycle.activate(this);
		}
	}

	/** Lets an entity that may buffer its changes save them. Call it in a turn. */
	void saveSoon() {
		if (!this.savesSoon && this.entity instanceof TrackedEntity tracked && tracked.hasPassivation()) {
			this.savesSoon = true;
			this.workers.timer.after(SAVE_AFTER_MS, this::passivateAfterCall);
		}
	}

	void run(ScheduledRun run) throws Exception {
		Objects.requireNonNull(this.type.listing()).schedules().get(run.index()).run(entity());
	}

	void passivate() {
		try {
			if (this.entity instanceof EntityLifecycle lifecycle) {
				lifecycle.passivate();
			}
		}
		finally {
			destroy();
		}
	}

	void destroy() {

		this.workers.run((now) -> {
			this.destroyed = true;
			int dropped = cancelTimers();
			if (dropped > 0) {
				onDropped(dropped);
			}
		});
		Object entity = this.entity;
		this.entity = null;
		if (entity != null) {
			this.type.destroy().accept(entity);
		}
	}

	/** Returns their number. The caller holds the lock of the workers. */
	int cancelTimers() {
		Map<Timer, ScheduledFuture<?>> cancelled = Objects.requireNonNullElse(this.timers, Map.of());
		this.timers = null;
		cancelled.values().forEach((alarm) -> alarm.cancel(false));
		return cancelled.size();
	}

	void onDropped(int timers) {
		this.mailbox.onTimersDropped(timers);
		boolean woken = this.type.deadlines() != null || this.type.listing() != null;
		this.workers.later.execute(() -> this.workers.runner.notices.log(woken ? Level.DEBUG : Level.WARN,
				"entities.timers-dropped", this.type.name(),
				"Timers dropped: the instance of " + this.mailbox + " has ended before " + timers
						+ " of its timers ran. "
						+ (woken ? "Its stored deadlines or its list wake it again"
								: "Store a deadline that must fire, and set 'deadlines' in @ClusterEntity. Cancel other timers in passivate"),
				null));
	}

	boolean hasTimerWithin(long millis) {
		return this.workers.call((now) -> this.timers != null
				&& this.timers.values().stream().anyMatch((alarm) -> alarm.getDelay(TimeUnit.MILLISECONDS) <= millis));
	}

	@Override
	public String id() {
		return this.mailbox.id();
	}

	@Override
	public long token() {
		return this.token;
	}

	@Override
	public void passivateAfterCall() {
		this.workers.run((now) -> this.workers.mailboxes.passivate(this.mailbox, this, now));
	}

	@Override
	public EntityTimer schedule(Duration delay, Runnable task) {
		Timer timer = new Timer(Objects.requireNonNull(task, "'task' must not be null"));
		long nanos = TimeUnit.NANOSECONDS.convert(Objects.requireNonNull(delay, "'delay' must not be null"));
		this.workers.run((now) -> {
			if (this.destroyed) {
				onDropped(1);
				return;
			}
			if (this.timers == null) {
				this.timers = new HashMap<>(2);
			}
			if (this.timers.size() >= MAX_TIMERS) {
				throw new IllegalStateException(Printable
					.of(this.mailbox + " has " + MAX_TIMERS + " timers already. Cancel those that it no longer needs"));
			}
			this.timers.put(timer, this.workers.timer.schedule(() -> onDue(timer), nanos, TimeUnit.NANOSECONDS));
		});
		return timer;
	}

	@Override
	public CompletableFuture<Void> submit(Runnable task) {
		SubmittedTask submitted = new SubmittedTask(Objects.requireNonNull(task, "'task' must not be null"),
				this.workers);
		this.workers.run((now) -> this.workers.mailboxes.onTask(this.mailbox, this, submitted, now));
		return submitted.result;
	}

	void runTimer(Runnable task) {
		// only a lifecycle gets the context
		((EntityLifecycle) entity()).runTimer(task);
	}

	private void onDue(Timer timer) {
		this.workers.run((now) -> {
			if (this.timers != null && this.timers.containsKey(timer)) {
				this.workers.mailboxes.onTimer(this.mailbox, this, timer, now);
			}
		});
	}

	/** Returns false if the timer has run or was cancelled before. */
	private boolean remove(Timer timer) {
		return this.workers.call((now) -> {
			ScheduledFuture<?> alarm = (this.timers != null) ? this.timers.remove(timer) : null;
			if (alarm != null) {
				alarm.cancel(false);
			}
			return alarm != null;
		});
	}

	/** A timer, which waits in the mailbox once it is due. */
	final class Timer implements EntityTimer, OwnWork {

		private final Runnable task;

		private Timer(Runnable task) {
			this.task = task;
		}

		@Override
		public void run(EntityInstance instance) {
			if (remove(this)) {
				runTimer(this.task);
			}
		}

		@Override
		public void cancel() {
			remove(this);
		}

		@Override
		public String toString() {
			return "a timer";
		}

	}

}
