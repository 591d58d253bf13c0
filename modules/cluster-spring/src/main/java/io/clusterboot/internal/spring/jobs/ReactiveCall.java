package io.clusterboot.internal.spring.jobs;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.jobs.CurrentRun;
import io.clusterboot.spring.JobRun;
import io.micrometer.observation.Observation;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import reactor.core.publisher.Flux;

import org.springframework.core.CoroutinesUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** One run of a reactive or suspending method. Loaded only for such a method. */
final class ReactiveCall implements Subscriber<Object> {

	/**
	 * A publisher does not tell when it has ended after a cancellation. It gets the time
	 * that interrupted work has at the end of a lease.
	 */
	private static final long CANCELLATION_MS = 1500;

	private static final boolean REACTOR_PRESENT = ClassUtils.isPresent("reactor.core.publisher.Flux",
			ReactiveCall.class.getClassLoader());

	private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();

	private final CompletableFuture<Void> end = new CompletableFuture<>();

	private ReactiveCall() {
	}

	static void await(Object target, Method method, Observation observation) {
		Publisher<?> publisher = invoke(target, method);
		ReactiveCall call = new ReactiveCall();
		(REACTOR_PRESENT ? ReactorContext.write(publisher, observation) : publisher).subscribe(call);
		call.await();
	}

	private static Publisher<?> invoke(Object target, Method method) {
		ReflectionUtils.makeAccessible(method);
		if (KotlinDetector.isSuspendingFunction(method)) {
			return CoroutinesUtils.invokeSuspendingFunction(method, target, new Object[1]);
		}
		return Objects.requireNonNull(ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()))
			.toPublisher(ReflectionUtils.invokeMethod(method, target));
	}

	@SuppressWarnings("FutureReturnValueIgnored") // a cancellation does not fail
	private void await() {
		try {
			this.end.get();
		}
		catch (ExecutionException ex) {
			ReflectionUtils.rethrowRuntimeException(Objects.requireNonNullElse(ex.getCause(), ex));
		}
		catch (InterruptedException ex) {
			if (CurrentRun.find(Run.class).filter(Run::isOnlyOverdue).isPresent()) {
				// cancelled work could continue during the next run, with the same token
				await();
				return;
			}
			this.subscription.thenAccept(Subscription::cancel);
			this.end.exceptionally((failure) -> null)
				.completeOnTimeout(null, CANCELLATION_MS, TimeUnit.MILLISECONDS)
				.join();
			Thread.currentThread().interrupt();
			throw new CancellationException("The job was cancelled, because its thread was interrupted");
		}
	}

	@Override
	public void onSubscribe(Subscription subscription) {
		this.subscription.complete(subscription);
		subscription.request(Long.MAX_VALUE);
	}

	@Override
	public void onNext(Object value) {
		// as for any scheduled method, the result is ignored
	}

	@Override
	public void onError(Throwable failure) {
		this.end.completeExceptionally(failure);
	}

	@Override
	public void onComplete() {
		this.end.complete(null);
	}

	private static final class ReactorContext {

		/** The key under which Micrometer's context propagation has the observation. */
		private static final String OBSERVATION = "micrometer.observation";

		static Publisher<?> write(Publisher<?> publisher, Observation observation) {
			JobRun run = JobRun.current();
			return Flux.from(publisher)
				.contextWrite((context) -> context.put(JobRun.class, run).put(OBSERVATION, observation));
		}

	}

}
