package io.clusterboot.internal.spring.entities;

import java.util.List;
import java.util.concurrent.Callable;

import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.CompositeTaskDecorator;
import org.springframework.util.ReflectionUtils;

/**
 * Wraps the scheduled runs of entities in the {@link TaskDecorator} beans, as Spring
 * Boot's scheduler does with jobs. As there, a decorator sees no exception of the run.
 * <p>
 * An application without jobs may have a decorator that works only for a web request. A
 * run that the decorators have not started therefore takes place without them.
 */
final class RunDecorator {

	/** Null without such a bean. */
	private final @Nullable TaskDecorator decorator;

	private final Notices notices;

	RunDecorator(BeanFactory beans, Notices notices) {
		List<TaskDecorator> all = beans.getBeanProvider(TaskDecorator.class).orderedStream().toList();
		this.decorator = all.isEmpty() ? null : new CompositeTaskDecorator(all);
		this.notices = notices;
	}

	void run(Callable<@Nullable Object> work) throws Exception {
		if (this.decorator == null) {
			work.call();
			return;
		}
		Run run = new Run(work);
		try {
			this.decorator.decorate(run).run();
			if (!run.started) {
				warn("has not started the run on its thread", null);
			}
		}
		catch (RuntimeException ex) {
			warn("has failed with " + ex, ex);
		}
		run.run();
		if (run.failure != null) {
			ReflectionUtils.rethrowException(run.failure);
		}
	}

	private void warn(String problem, @Nullable Throwable cause) {
		if (this.notices.count("entities.decorator-failed") == 0) {
			this.notices.warn("entities.decorator-failed", "A TaskDecorator " + problem
					+ ". The scheduled run of the entity takes place all the same. Let the decorator also work outside of a request",
					cause);
		}
	}

	/** Runs once, and only on the thread of the turn, so that it overlaps no call. */
	private static final class Run implements Runnable {

		private final Thread thread = Thread.currentThread();

		private final Callable<@Nullable Object> work;

		private boolean started;

		private @Nullable Throwable failure;

		Run(Callable<@Nullable Object> work) {
			this.work = work;
		}

		@Override
		public void run() {
			if (this.thread.equals(Thread.currentThread()) && !this.started) {
				this.started = true;
				try {
					this.work.call();
				}
				catch (Throwable ex) {
					this.failure = ex;
				}
			}
		}

	}

}
