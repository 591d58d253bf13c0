package io.clusterboot.internal.spring.membership;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;
import org.springframework.util.ClassUtils;

/**
 * The executors and schedulers of an application at its stop. Spring waits for some of
 * them only when it destroys them, which is too late for their tasks to use the cluster.
 * So the node waits while an executor counts a task, whatever that task does. The node
 * changes and closes no executor, as a passivation or a destroy method may still use it.
 */
public final class ApplicationExecutors {

	/** The time for the tasks of an executor for which Spring does not wait. */
	private static final long UNAWAITED_MS = 5000;

	/** A stopped pool has had its time, but its threads still count for a moment. */
	private static final long STOPPED_MS = 1000;

	private static final long POLL_MS = 10;

	private static final boolean QUARTZ_PRESENT = Stream
		.of("org.quartz.Scheduler", "org.springframework.scheduling.quartz.SchedulerFactoryBean")
		.allMatch((name) -> ClassUtils.isPresent(name, ApplicationExecutors.class.getClassLoader()));

	private final Map<String, Object> singletons = new LinkedHashMap<>();

	public ApplicationExecutors(ConfigurableListableBeanFactory beans) {
		for (String name : beans.getSingletonNames()) {
			Object bean = beans.getSingleton(name);
			if (bean != null) {
				this.singletons.put(name, Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean));
			}
		}
	}

	/**
	 * Waits for their tasks, and warns of those that outlast their time. Call it after
	 * the phase in which Spring stops its pools.
	 * @param limit the time for running work
	 * @param quartzAwaited whether Spring Boot is set to wait for the jobs of Quartz
	 */
	public void awaitTasks(Duration limit, boolean quartzAwaited) {
		long began = System.nanoTime();
		while (!Thread.currentThread().isInterrupted() && elapsedMs(began) < limit.toMillis()
				&& this.singletons.values()
					.stream()
					.anyMatch((bean) -> tasksOf(bean) > 0 && elapsedMs(began) < timeMs(bean, quartzAwaited))) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
		}
		this.singletons.forEach((name, bean) -> {
			long timeMs = Math.min(timeMs(bean, quartzAwaited), limit.toMillis());
			if (elapsedMs(began) >= timeMs && tasksOf(bean) > 0) {
				Loggers.MEMBERSHIP.warn(
						"No longer waiting for the tasks of '{}': they have not ended within {} ms. "
								+ "They cannot use the cluster once this node has left. End an endless task in "
								+ "SmartLifecycle.stop(), and run a long one on an executor for which Spring waits",
						name, timeMs);
			}
		});
	}

	/**
	 * A pool of Spring that still runs after its phase has put off its stop until it is
	 * destroyed. No public method tells how long it waits then.
	 */
	private static long timeMs(Object executor, boolean quartzAwaited) {
		if (executor instanceof ExecutorConfigurationSupport pool) {
			return pool.isRunning() ? Long.MAX_VALUE : STOPPED_MS;
		}
		boolean awaited = executor instanceof VirtualThreadTasks || (quartzAwaited && isQuartz(executor));
		return awaited ? Long.MAX_VALUE : UNAWAITED_MS;
	}

	/**
	 * Delays the callback of a lifecycle for the tasks that arrive until it is called.
	 * Spring limits the time of the phase.
	 */
	public Runnable afterNewTasks(Runnable callback) {
		List<Load> before = this.singletons.values()
			.stream()
			.map((bean) -> new Load(bean, tasksOf(bean), Long.MAX_VALUE))
			.toList();
		return () -> whenWorkedOff(before.stream().map(Load::upToNow).toList(), System.nanoTime(), callback);
	}

	private static void whenWorkedOff(List<Load> loads, long began, Runnable callback) {
		List<Load> remaining = loads.stream()
			.filter((load) -> load.hasNewTasks() && (load.executor() instanceof ExecutorConfigurationSupport
					|| elapsedMs(began) < timeMs(load.executor(), false)))
			.toList();
		if (remaining.isEmpty()) {
			callback.run();
		}
		else {
			CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS, Runnable::run)
				.execute(() -> whenWorkedOff(remaining, began, callback));
		}
	}

	private static long elapsedMs(long began) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
	}

	/** Counts the tasks that run, or only wait for a thread. */
	private static int tasksOf(Object bean) {
		if (poolOf(bean) instanceof ThreadPoolExecutor pool) {
			return ((pool instanceof ScheduledExecutorService) ? 0 : pool.getQueue().size()) + pool.getActiveCount();
		}
		if (bean instanceof VirtualThreadTasks tasks) {
			return tasks.running();
		}
		return isQuartz(bean) ? Quartz.runningJobs(bean) : 0;
	}

	private static Object poolOf(Object bean) {
		try {
			return (bean instanceof ThreadPoolTaskExecutor pool) ? pool.getThreadPoolExecutor()
					: (bean instanceof ThreadPoolTaskScheduler pool) ? pool.getScheduledExecutor() : bean;
		}
		catch (IllegalStateException notInitialized) {
			Loggers.MEMBERSHIP.trace("{} only wraps another executor", bean.getClass().getName(), notInitialized);
			return bean;
		}
	}

	private static boolean isQuartz(Object bean) {
		return QUARTZ_PRESENT && Quartz.isScheduler(bean);
	}

	/**
	 * The work of an executor before it got new tasks.
	 *
	 * @param tasks how many it had, which may never end
	 * @param last the number of the last new task, as a producer may keep adding others
	 */
	private record Load(Object executor, int tasks, long last) {

		Load upToNow() {
			return (this.tasks > 0 && poolOf(this.executor) instanceof ThreadPoolExecutor pool)
					? new Load(this.executor, this.tasks, pool.getTaskCount()) : this;
		}

		boolean hasNewTasks() {
			return tasksOf(this.executor) > this.tasks && !(poolOf(this.executor) instanceof ThreadPoolExecutor pool
					&& pool.getCompletedTaskCount() >= this.last);
		}

	}

	/** Separate, as Quartz is optional. */
	private static final class Quartz {

		static boolean isScheduler(Object bean) {
			return bean instanceof SchedulerFactoryBean;
		}

		static int runningJobs(Object bean) {
			try {
				Scheduler scheduler = ((SchedulerFactoryBean) bean).getObject();
				// a mock has none
				return (scheduler != null) ? scheduler.getCurrentlyExecutingJobs().size() : 0;
			}
			catch (SchedulerException ex) {
				Loggers.MEMBERSHIP.warn("Not waiting for the jobs of Quartz: its scheduler has failed. "
						+ "They may get no lock of the cluster, so check whether they have completed", ex);
				return 0;
			}
		}

	}

}
