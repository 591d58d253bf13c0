package com.example.invoices;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * A scheduler that runs its tasks only on request, so that a test decides which replica
 * comes first, and how late the others are.
 */
public final class ManualScheduler extends ConcurrentTaskScheduler {

	private final List<Timer> timers = new CopyOnWriteArrayList<>();

	private final Consumer<RuntimeException> onFailure;

	public ManualScheduler(Clock clock, Consumer<RuntimeException> onFailure) {
		super(null);
		setClock(clock);
		this.onFailure = onFailure;
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		plan(task, trigger, new SimpleTriggerContext(getClock()));
		return null;
	}

	private void plan(Runnable task, Trigger trigger, SimpleTriggerContext context) {
		Instant time = trigger.nextExecution(context);
		if (time != null) {
			this.timers.add(new Timer(time, task, trigger));
		}
	}

	public boolean hasTaskAt(Instant time) {
		return this.timers.stream().anyMatch((timer) -> timer.time().equals(time));
	}

	public void runDueTasks() {
		Instant now = getClock().instant();
		for (Timer timer : List.copyOf(this.timers)) {
			if (!timer.time().isAfter(now) && this.timers.remove(timer)) {
				try {
					timer.task().run();
				}
				catch (RuntimeException ex) {
					this.onFailure.accept(ex);
				}
				SimpleTriggerContext context = new SimpleTriggerContext(getClock());
				context.update(timer.time(), now, now);
				plan(timer.task(), timer.trigger(), context);
			}
		}
	}

	private record Timer(Instant time, Runnable task, Trigger trigger) {
	}

}
