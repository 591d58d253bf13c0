package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.clusterboot.internal.spring.jobs.CallLock;
import io.clusterboot.internal.spring.jobs.JobDefinition;
import io.clusterboot.internal.spring.jobs.ReactiveMethodRunnable;
import io.clusterboot.internal.spring.jobs.ScheduledCall;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.spring.AfterCrash;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * The schedules of one guarded method of one bean, as Spring and the application see
 * them: as tasks that have a next execution and can be cancelled.
 */
final class GuardedMethod {

	private final Singletons singletons;

	private final Singleton singleton;

	private final Method method;

	private final String bean;

	private final AnnotatedClass.Cover cover;

	private final Supplier<DirectCalls> directCalls;

	private final CallLock callLock;

	private final Map<Handle, ScheduleReader.Result> schedules = new LinkedHashMap<>();

	private @Nullable JobDefinition job;

	private @Nullable Duration maxRunTime;

	GuardedMethod(Singletons singletons, Method method, String bean, AnnotatedClass.Cover cover,
			Supplier<DirectCalls> directCalls) {
		this.singletons = singletons;
		this.singleton = singletons.get(cover.annotation(), cover.place());
		this.method = method;
		this.bean = bean;
		this.cover = cover;
		this.directCalls = directCalls;
		String lock = DirectCalls.lockName(this.singleton.name());
		this.callLock = new CallLock(lock, bean + "." + method.getName(),
				(action) -> directCalls.get().pass(lock, action));
	}

	/**
	 * Waits until the method may be called. A run needs no lock. Neither does the start
	 * or the stop of the application or of the singleton, which must work without a
	 * leader.
	 * @return what to close after the call; null for nothing
	 */
	@Nullable ClusterLock beginCall() {
		if (this.callLock.isInOwnRun() || this.singleton.isInLifecycleCall()
				|| !this.singletons.takesPart(this.singleton.name())) {
			return null;
		}
		return this.directCalls.get().begin(this.singleton.name(), this.callLock);
	}

	synchronized void read(Scheduled scheduled, Runnable runnable, StringValueResolver resolver) {
		this.maxRunTime = readMaxRunTime(resolver);
		Handle handle = new Handle();
		ScheduleReader.Result result = ScheduleReader.read(scheduled, this.method.getName(), runnable, resolver,
				handle);
		if (result != null) {
			this.schedules.put(handle, result);
		}
		else {
			this.singletons.addDisabled(this.singleton);
		}
	}

	private @Nullable Duration readMaxRunTime(StringValueResolver resolver) {
		String text = resolver.resolveStringValue(this.cover.annotation().maxRunTime());
		if (!StringUtils.hasText(text)) {
			return null;
		}
		try {
			Duration time = DurationStyle.detectAndParse(text.strip());
			Assert.isTrue(TimeUnit.MILLISECONDS.convert(time) > 0, "it is below 1 ms");
			Assert.isTrue(!text.strip().matches("[+0-9]+"), "it has no unit");
			return time;
		}
		catch (IllegalArgumentException ex) {
			throw new UnguardedAnnotationException(this.cover.place(),
					"has the maxRunTime '" + text + "': " + ex.getMessage(),
					"Use a positive duration, such as 30s or 2h");
		}
	}

	/** Adds the job to its singleton, after all annotations have been read. */
	synchronized void register() {
		if (!this.schedules.isEmpty()) {
			List<ScheduledCall> calls = this.schedules.values()
				.stream()
				.map(ScheduleReader.Result::call)
				.map((call) -> call.withMaxRunTime(this.maxRunTime))
				.toList();
			JobDefinition definition = new JobDefinition(this.method.getName(), this.bean, this.cover.ofClass(),
					this.cover.annotation().afterCrash() == AfterCrash.REPEAT, calls, this.callLock);
			this.singletons.offers.addAnnotated(this.singleton, this.cover.annotation().shared(),
					this.method.getDeclaringClass().getName() + "." + this.method.getName() + "()");
			this.singletons.add(this.singleton, definition);
			this.job = definition;
		}
	}

	boolean calls(Method method) {
		return this.method.equals(method);
	}

	synchronized List<ScheduledTask> tasks() {
		return this.schedules.values().stream().map(ScheduleReader.Result::task).toList();
	}

	/** Cancels all schedules. A run that is in progress continues. */
	synchronized void cancel() {
		this.schedules.clear();
		unregister(false);
	}

	private synchronized boolean cancel(Handle handle, boolean interrupt) {
		if (this.schedules.remove(handle) == null) {
			return false;
		}
		// a publisher that is cancelled does not tell when its work has ended
		unregister(interrupt && !ReactiveMethodRunnable.isReactive(this.method));
		register();
		return true;
	}

	private void unregister(boolean interrupt) {
		if (this.job != null) {
			this.singletons.cancel(this.singleton, this.job, interrupt);
			this.job = null;
		}
	}

	private synchronized boolean has(Handle handle) {
		return this.schedules.containsKey(handle);
	}

	private final class Handle extends ScheduleHandle {

		@Override
		public boolean cancel(boolean mayInterruptIfRunning) {
			return GuardedMethod.this.cancel(this, mayInterruptIfRunning);
		}

		@Override
		public boolean isCancelled() {
			return !has(this);
		}

		@Override
		@Nullable Instant nextRun() {
			synchronized (GuardedMethod.this) {
				return (GuardedMethod.this.job != null) ? GuardedMethod.this.job.nextRun() : null;
			}
		}

	}

}
