package io.clusterboot.internal.spring.transactions;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.util.ClassUtils;

/**
 * The {@link TransactionContext} of the code that a thread runs. Context propagation sets
 * it through the {@link Accessor}, and a single publisher through {@link #bind}.
 */
final class CurrentContext {

	/** Whether the application has {@code io.micrometer:context-propagation}. */
	static final boolean PROPAGATION_PRESENT = ClassUtils.isPresent("io.micrometer.context.ContextRegistry",
			CurrentContext.class.getClassLoader());

	/** The key of the only resource of an {@link #aliasOf alias}. */
	private static final String ORIGINAL = CurrentContext.class.getName();

	private static final ThreadLocal<@Nullable TransactionContext> ALIAS = new ThreadLocal<>();

	private CurrentContext() {
	}

	static @Nullable TransactionContext get() {
		TransactionContext current = PROPAGATION_PRESENT ? Accessor.valueOfAnother() : null;
		current = (current != null) ? current : ALIAS.get();
		return (current != null) ? (TransactionContext) current.getResources().getOrDefault(ORIGINAL, current) : null;
	}

	/**
	 * Returns a context without a transaction that refers to the given one. A task
	 * decorator copies thread-local values to other threads, and {@code block()} into
	 * other pipelines. With the original, their statements would use its connection.
	 */
	private static TransactionContext aliasOf(TransactionContext context) {
		if (context.getResources().containsKey(ORIGINAL)) {
			return context;
		}
		TransactionContext alias = TransactionContextManager.createTransactionContext()
			.apply(Context.empty())
			.get(TransactionContext.class);
		alias.getResources().put(ORIGINAL, context);
		return alias;
	}

	/** It hides the publisher, because fusion would bypass the signals. */
	static @Nullable Object bind(@Nullable Object result) {
		if (result instanceof Mono<?> mono) {
			return mono.hide().cast(Object.class).transform(Operators.lift((source, actual) -> new Binding(actual)));
		}
		if (result instanceof Flux<?> flux) {
			return flux.hide().cast(Object.class).transform(Operators.lift((source, actual) -> new Binding(actual)));
		}
		return result;
	}

	/** Spring has no accessor for this key, but an application or a library may. */
	static final class Accessor implements ThreadLocalAccessor<TransactionContext> {

		/** The registry keeps one accessor for each key, so an earlier one stays. */
		static synchronized void register() {
			if (registered() == null) {
				ContextRegistry.getInstance().registerThreadLocalAccessor(new Accessor());
			}
		}

		static @Nullable TransactionContext valueOfAnother() {
			ThreadLocalAccessor<?> accessor = registered();
			return (accessor == null || accessor instanceof Accessor) ? null : (TransactionContext) accessor.getValue();
		}

		private static @Nullable ThreadLocalAccessor<?> registered() {
			for (ThreadLocalAccessor<?> accessor : ContextRegistry.getInstance().getThreadLocalAccessors()) {
				if (TransactionContext.class.equals(accessor.key())) {
					return accessor;
				}
			}
			return null;
		}

		@Override
		public Object key() {
			return TransactionContext.class;
		}

		@Override
		public @Nullable TransactionContext getValue() {
			return ALIAS.get();
		}

		@Override
		public void setValue(TransactionContext context) {
			ALIAS.set(aliasOf(context));
		}

		@Override
		public void setValue() {
			ALIAS.set(null);
		}

	}

	/** Makes the context of a subscriber current while it receives a signal. */
	private record Binding(CoreSubscriber<? super Object> actual) implements CoreSubscriber<Object> {

		@Override
		public Context currentContext() {
			return this.actual.currentContext();
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.actual.onSubscribe(subscription);
		}

		@Override
		public void onNext(Object value) {
			signal(() -> this.actual.onNext(value));
		}

		@Override
		public void onError(Throwable failure) {
			signal(() -> this.actual.onError(failure));
		}

		@Override
		public void onComplete() {
			signal(this.actual::onComplete);
		}

		private void signal(Runnable signal) {
			TransactionContext context = currentContext().getOrDefault(TransactionContext.class, null);
			TransactionContext previous = ALIAS.get();
			ALIAS.set((context != null) ? aliasOf(context) : null);
			try {
				signal.run();
			}
			finally {
				ALIAS.set(previous);
			}
		}

	}

}
