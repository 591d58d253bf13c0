package io.clusterboot.internal.spring.transactions;

import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Fuseable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

import org.springframework.transaction.reactive.TransactionContext;

/**
 * Binds the transaction in the context of an operator to the thread, for the duration of
 * each signal. An operator without a transaction binds none, because the thread of a
 * transaction may also serve it, as with {@code cache()}. It refuses fusion, which would
 * bypass the signals.
 */
final class TransactionSubscriber implements CoreSubscriber<Object>, Fuseable.QueueSubscription<Object> {

	private static final ThreadLocal<@Nullable TransactionContext> CURRENT = new ThreadLocal<>();

	private final CoreSubscriber<? super Object> actual;

	private final Context context;

	private final @Nullable TransactionContext transaction;

	private Subscription upstream = Operators.emptySubscription();

	TransactionSubscriber(CoreSubscriber<? super Object> actual) {
		this.actual = actual;
		this.context = actual.currentContext();
		this.transaction = this.context.getOrDefault(TransactionContext.class, null);
	}

	/** Returns a task that runs in the transaction of the current thread. */
	static Runnable carry(Runnable task) {
		TransactionContext transaction = CURRENT.get();
		return (transaction != null) ? () -> call(transaction, task, task, (same, none) -> same.run()) : task;
	}

	@SuppressWarnings("unchecked")
	static @Nullable Object bind(@Nullable Object result) {
		var binding = Operators.<Object, Object>liftPublisher((source, actual) -> new TransactionSubscriber(actual));
		return (result instanceof Mono || result instanceof Flux) ? binding.apply((Publisher<Object>) result) : result;
	}

	static @Nullable TransactionContext current() {
		return CURRENT.get();
	}

	/** Takes the target and the argument, so that a signal allocates no lambda. */
	private static <T, A> void call(@Nullable TransactionContext transaction, T target, A argument,
			BiConsumer<T, A> signal) {
		TransactionContext previous = CURRENT.get();
		CURRENT.set(transaction);
		try {
			signal.accept(target, argument);
		}
		finally {
			CURRENT.set(previous);
		}
	}

	/** Most signals need no change, and then add only one frame to the stack. */
	private boolean isBound() {
		return CURRENT.get() == this.transaction;
	}

	@Override
	public Context currentContext() {
		return this.context;
	}

	@Override
	public void onSubscribe(Subscription subscription) {
		this.upstream = subscription;
		if (isBound()) {
			this.actual.onSubscribe(this);
		}
		else {
			call(this.transaction, this.actual, this, Subscriber::onSubscribe);
		}
	}

	@Override
	public void onNext(Object value) {
		if (isBound()) {
			this.actual.onNext(value);
		}
		else {
			call(this.transaction, this.actual, value, Subscriber::onNext);
		}
	}

	@Override
	public void onError(Throwable failure) {
		if (isBound()) {
			this.actual.onError(failure);
		}
		else {
			call(this.transaction, this.actual, failure, Subscriber::onError);
		}
	}

	@Override
	public void onComplete() {
		if (isBound()) {
			this.actual.onComplete();
		}
		else {
			call(this.transaction, this.actual, this, (subscriber, none) -> subscriber.onComplete());
		}
	}

	@Override
	public void request(long count) {
		if (isBound()) {
			this.upstream.request(count);
		}
		else {
			call(this.transaction, this.upstream, count, Subscription::request);
		}
	}

	@Override
	public void cancel() {
		if (isBound()) {
			this.upstream.cancel();
		}
		else {
			call(this.transaction, this.upstream, this, (subscription, none) -> subscription.cancel());
		}
	}

	@Override
	public int requestFusion(int mode) {
		return Fuseable.NONE;
	}

	@Override
	public @Nullable Object poll() {
		return null;
	}

	@Override
	public int size() {
		return 0;
	}

	@Override
	public boolean isEmpty() {
		return true;
	}

	@Override
	public void clear() {
		// Without fusion, there is no queue.
	}

}
