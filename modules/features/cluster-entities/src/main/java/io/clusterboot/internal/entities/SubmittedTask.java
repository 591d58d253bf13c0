package io.clusterboot.internal.entities;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.messaging.UndeliveredException;
import org.slf4j.event.Level;

/** A task that another thread has handed to an instance. */
final class SubmittedTask implements OwnWork {

	final CompletableFuture<Void> result = new CompletableFuture<>();

	private final Runnable task;

	private final EntityWorkers workers;

	SubmittedTask(Runnable task, EntityWorkers workers) {
		this.task = task;
		this.workers = workers;
	}

	@Override
	public boolean isActivity() {
		return true;
	}

	@Override
	public void run(EntityInstance instance) {
		try {
			instance.runTimer(this.task);
		}
		catch (Throwable ex) {
			this.result.completeExceptionally(ex);
			throw ex;
		}
		this.result.complete(null);
	}

	@Override
	public void refuse(Reply reply) {
		UndeliveredException failure = (reply instanceof Reply.Undelivered refusal)
				? new UndeliveredException(refusal.reason(), refusal.detail(), false)
				: new UndeliveredException(UndeliveredException.Reason.STOPPED, "The instance has ended", false);
		// the threads of a closed node run nothing
		Executor executor = this.workers.timer.isClosed() ? Runnable::run : this.workers.callbacks;
		this.workers.later.execute(() -> executor.execute(() -> {
			this.result.completeExceptionally(failure);
			// a task whose result is ignored must not vanish silently
			this.workers.runner.notices.log(
					(failure.reason() == UndeliveredException.Reason.STOPPED) ? Level.INFO : Level.WARN,
					"entities.task-dropped",
					"Task dropped: " + failure.getMessage() + ((failure
						.reason() == UndeliveredException.Reason.QUEUE_FULL) ? ". Submit tasks more slowly"
								: ". If it was to handle a message from outside, the sender must repeat that message"));
		}));
	}

	@Override
	public String toString() {
		return "a submitted task";
	}

}
