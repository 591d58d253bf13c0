package io.clusterboot.internal.spring.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ScheduledFuture;

import org.springframework.core.task.TaskRejectedException;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * A scheduler whose time passes only on request, and that runs tasks on the calling
 * thread.
 */
final class SteppedScheduler extends ConcurrentTaskScheduler {

	final List<RuntimeException> failures = new ArrayList<>();

	Instant now;

	boolean rejects;

	/** What stands for each timer. */
	ScheduledFuture<?> future;

	private boolean busy;

	private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparing(Timer::time));

	SteppedScheduler(String start) {
		super(null);
		this.now = Instant.parse(start);
		setClock(new Clock() {

			@Override
			public Instant instant() {
				return SteppedScheduler.this.now;
			}

			@Override
			public ZoneId getZone() {
				return ZoneOffset.UTC;
			}

			@Override
			public Clock withZone(ZoneId zone) {
				return Clock.fixed(instant(), zone);
			}

		});
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		if (this.rejects) {
			throw new TaskRejectedException("shut down");
		}
		Instant time = trigger.nextExecution(new SimpleTriggerContext(getClock()));
		if (time != null) {
			this.timers.add(new Timer(time, task));
		}
		return this.future;
	}

	/** Starts no further task in the present step, as if another one had the thread. */
	void becomeBusy() {
		this.busy = true;
	}

	void pass(Duration time) {
		this.busy = false;
		Instant end = this.now.plus(time);
		while (!this.busy && !this.timers.isEmpty() && !this.timers.peek().time().isAfter(end)) {
			Timer timer = this.timers.remove();
			this.now = timer.time().isAfter(this.now) ? timer.time() : this.now;
			try {
				timer.task().run();
			}
			catch (RuntimeException ex) {
				this.failures.add(ex);
			}
		}
		this.now = end.isAfter(this.now) ? end : this.now;
	}

	private record Timer(Instant time, Runnable task) {
	}

}
