package io.clusterboot.internal.spring.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.compatibility.SpringInternal;
import org.jspecify.annotations.Nullable;
import org.quartz.SchedulerException;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;
import org.springframework.util.ClassUtils;

/**
 * The executors and schedulers of an application at its stop. Spring waits for some of
 * them only when it destroys them, which is too late for their tasks to use the cluster.
 */
public final class ApplicationExecutors {

	/** The time for the tasks of an executor for which Spring does not wait. */
	private static final long DEFAULT_WAIT_MS = 5000;

	/** What remains of Spring's wait, for a task that ends on {@code @PreDestroy}. */
	private static final long LAST_WAIT_MS = 1000;

	private static final long POLL_MS = 10;

	private static final boolean QUARTZ_PRESENT = Stream
		.of("org.quartz.Scheduler", "org.springframework.scheduling.quartz.SchedulerFactoryBean")
		.allMatch((name) -> ClassUtils.isPresent(name, ApplicationExecutors.class.getClassLoader()));

	private final List<Object> singletons = new ArrayList<>();

	/** Those that Spring destroys with {@code shutdownNow}. */
	private final Set<Object> abrupt = Collections.newSetFromMap(new IdentityHashMap<>());

	private final @Nullable Duration taskWait;

	public ApplicationExecutors(ConfigurableListableBeanFactory beans) {
		this(beans, null);
	}

	/**
	 * Finds the executors.
	 * @param taskWait the time for each one for which Spring does not wait, if the
	 * application has set it
	 */
	public ApplicationExecutors(ConfigurableListableBeanFactory beans, @Nullable Duration taskWait) {
		this.taskWait = taskWait;
		for (String name : beans.getSingletonNames()) {
			Object bean = beans.getSingleton(name);
			if (bean != null) {
				Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
				this.singletons.add(target);
				if (beans.containsBeanDefinition(name)
						&& "shutdownNow".equals(beans.getBeanDefinition(name).getDestroyMethodName())) {
					this.abrupt.add(target);
				}
			}
		}
	}

	/** Returns the longest time for which Spring waits when it destroys one of them. */
	public long longestTerminationMs() {
		return this.singletons.stream().mapToLong(ApplicationExecutors::terminationMs).max().orElse(0);
	}

	/**
	 * Waits for their tasks in Spring's place.
	 * @param publishes whether the application has topics, events or shared caches
	 */
	public void awaitTasks(Duration limit, boolean publishes) {
		long began = System.nanoTime();
		IdleWorkers workers = new IdleWorkers();
		while (true) {
			long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
			List<Object> busy = this.singletons.stream().filter(ApplicationExecutors::isBusy).toList();
			List<Object> awaited = busy.stream()
				.filter((executor) -> waitedMs < waitMs(executor) && awaitedOf(executor, publishes) != Awaited.NONE)
				.toList();
			List<ThreadPoolExecutor> mayIdle = awaited.stream()
				.filter((executor) -> awaitedOf(executor, publishes) == Awaited.UNLESS_IDLE)
				.map((executor) -> (ThreadPoolExecutor) poolOf(executor))
				.toList();
			if (awaited.isEmpty() || waitedMs >= limit.toMillis() || Thread.currentThread().isInterrupted()
					|| (mayIdle.size() == awaited.size() && workers.areIdle(mayIdle, waitedMs))) {
				busy.forEach((executor) -> deduct(executor, waitedMs));
				return;
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
		}
	}

	/**
	 * Where Spring gives no time, there are two reasons to wait: the pool is meant to
	 * finish its tasks, and other members may need their last messages. With both, even a
	 * task in {@code take()} gets its time, as it may wait for a reply.
	 */
	private Awaited awaitedOf(Object executor, boolean publishes) {
		boolean finishes = !this.abrupt.contains(executor);
		if ((finishes && publishes) || this.taskWait != null || terminationMs(executor) > 0
				|| !(poolOf(executor) instanceof ThreadPoolExecutor)) {
			return Awaited.ALL;
		}
		return (finishes || publishes) ? Awaited.UNLESS_IDLE : Awaited.NONE;
	}

	/**
	 * Delays the callback of a lifecycle for the tasks that arrive until it is called.
	 * Spring limits the time of the phase.
	 */
	public Runnable afterNewTasks(Runnable callback) {
		List<Load> before = this.singletons.stream()
			.filter((bean) -> awaitedOf(bean, false) != Awaited.NONE)
			.map((bean) -> new Load(bean, tasksOf(bean), Long.MAX_VALUE))
			.toList();
		return () -> whenWorkedOff(before.stream().map(Load::upToNow).toList(), System.nanoTime(), callback);
	}

	private void whenWorkedOff(List<Load> loads, long began, Runnable callback) {
		long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
		List<Load> remaining = loads.stream()
			.filter((load) -> load.hasNewTasks()
					&& (load.executor() instanceof ExecutorConfigurationSupport || waitedMs < waitMs(load.executor())))
			.toList();
		if (remaining.isEmpty()) {
			callback.run();
		}
		else {
			CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS, Runnable::run)
				.execute(() -> whenWorkedOff(remaining, began, callback));
		}
	}

	private static long terminationMs(Object bean) {
		SpringInternal wait = (bean instanceof ExecutorConfigurationSupport) ? SpringInternal.POOL_TERMINATION
				: (bean instanceof SimpleAsyncTaskExecutor) ? SpringInternal.THREAD_TERMINATION : null;
		return (wait != null && wait.isPresentOrWarn() && wait.get(bean) instanceof Long time) ? time : 0;
	}

	/** A stopped pool has had its time, but its threads still count for a moment. */
	private long waitMs(Object executor) {
		if (executor instanceof ExecutorConfigurationSupport pool && !pool.isRunning()) {
			return LAST_WAIT_MS;
		}
		if (isQuartz(executor)) {
			return Long.MAX_VALUE;
		}
		if (terminationMs(executor) > 0) {
			return terminationMs(executor);
		}
		return (this.taskWait != null) ? this.taskWait.toMillis() : DEFAULT_WAIT_MS;
	}

	private static boolean isBusy(Object bean) {
		return tasksOf(bean) > 0;
	}

	/** Counts the tasks that run, or only wait for a thread. */
	private static int tasksOf(Object bean) {
		if (poolOf(bean) instanceof ThreadPoolExecutor pool) {
			return ((pool instanceof ScheduledExecutorService) ? 0 : pool.getQueue().size()) + pool.getActiveCount();
		}
		return (isQuartz(bean) && Quartz.awaitsRunningJobs(bean)) ? 1 : threadsOf(bean).size();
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

	/** Spring tracks the threads only if it waits for them, or cancels them. */
	private static Collection<?> threadsOf(Object bean) {
		return (bean instanceof SimpleAsyncTaskExecutor && SpringInternal.ACTIVE_THREADS.isPresentOrWarn()
				&& SpringInternal.ACTIVE_THREADS.get(bean) instanceof Collection<?> threads) ? threads : List.of();
	}

	/** Keeps Spring from waiting the same time again. */
	private static void deduct(Object executor, long waitedMs) {
		long time = terminationMs(executor);
		if (executor instanceof ExecutorConfigurationSupport pool && time > LAST_WAIT_MS) {
			pool.setAwaitTerminationMillis(Math.max(time - waitedMs, LAST_WAIT_MS));
		}
		else if (executor instanceof SimpleAsyncTaskExecutor simple && time > 0 && waitedMs >= time) {
			// Spring interrupts after this time, and the setter makes it forget the
			// threads
			threadsOf(simple).forEach((thread) -> ((Thread) thread).interrupt());
			simple.setTaskTerminationTimeout(time);
		}
	}

	private static boolean isQuartz(Object bean) {
		return QUARTZ_PRESENT && Quartz.isScheduler(bean);
	}

	/** The tasks of an executor for which the node waits. */
	private enum Awaited {

		ALL, UNLESS_IDLE, NONE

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

		static boolean awaitsRunningJobs(Object bean) {
			try {
				return SpringInternal.QUARTZ_WAITS.isPresentOrWarn()
						&& Boolean.TRUE.equals(SpringInternal.QUARTZ_WAITS.get(bean))
						&& !((SchedulerFactoryBean) bean).getScheduler().getCurrentlyExecutingJobs().isEmpty();
			}
			catch (SchedulerException ex) {
				Loggers.MEMBERSHIP.warn("Not waiting for the jobs of Quartz: its scheduler has failed. "
						+ "They may get no lock of the cluster, so check whether they have completed", ex);
				return false;
			}
		}

	}

}
