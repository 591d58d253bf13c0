package io.clusterboot.internal.spring.transactions;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.GroupedFlux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Schedulers;

/**
 * Gives the operators that are assembled a {@link TransactionSubscriber}. All
 * applications of the JVM share a hook. A {@code Callable} stays as it is, because an
 * event loop may call its {@code block()}.
 */
final class ReactorHook {

	/** More {@link JoiningOperators} are nested by a loop, and must be flattened. */
	private static final int MAX_JOINS = 32;

	/** A longer chain is built in a loop, and may need all of the stack. */
	private static final int MAX_PARENTS = 64;

	private static final Function<? super Publisher<Object>, ? extends Publisher<Object>> LIFT = Operators
		.liftPublisher((source) -> !(source instanceof Callable),
				(source, actual) -> new TransactionSubscriber(actual));

	static final ReactorHook EACH_OPERATOR = new ReactorHook("each", LIFT);

	/** The operators that it spares get their signals from wrapped ones. */
	static final ReactorHook SPARING = new ReactorHook("sparing", ReactorHook::wrap);

	private final String key;

	private final Function<? super Publisher<Object>, ? extends Publisher<Object>> wrapping;

	private final AtomicInteger users = new AtomicInteger();

	private ReactorHook(String name, Function<? super Publisher<Object>, ? extends Publisher<Object>> wrapping) {
		this.key = ReactorHook.class.getName() + "." + name;
		this.wrapping = wrapping;
	}

	static boolean isAnyInstalled() {
		return EACH_OPERATOR.users.get() > 0 || SPARING.users.get() > 0;
	}

	synchronized Runnable install() {
		if (this.users.getAndIncrement() == 0) {
			Hooks.onEachOperator(this.key, this.wrapping);
			// With subscribeOn, the code of defer and fromRunnable precedes all signals.
			Schedulers.onScheduleHook(this.key, TransactionSubscriber::carry);
		}
		AtomicBoolean installed = new AtomicBoolean(true);
		return () -> uninstall(installed);
	}

	private synchronized void uninstall(AtomicBoolean installed) {
		if (installed.getAndSet(false) && this.users.decrementAndGet() == 0) {
			Hooks.resetOnEachOperator(this.key);
			Schedulers.resetOnScheduleHook(this.key);
		}
	}

	/**
	 * It avoids a lift, around which automatic context propagation would restore all
	 * thread-local values for each signal.
	 */
	private static Publisher<Object> wrap(Publisher<Object> source) {
		if (source instanceof Callable || source instanceof Bound || startOf(source) == null) {
			return source;
		}
		int joins = JoiningOperators.includes(source) ? 1 + joinsAbove(source) : 0;
		if (joins > MAX_JOINS) {
			return source;
		}
		if (source instanceof Mono<Object> mono) {
			return new BoundMono(mono, joins);
		}
		return (source instanceof Flux<Object> flux && !(flux instanceof ConnectableFlux)
				&& !(flux instanceof GroupedFlux)) ? new BoundFlux(flux, joins) : LIFT.apply(source);
	}

	/** Returns the first operator of a chain, or null if the chain is too long. */
	private static @Nullable Object startOf(Object last) {
		Object operator = last;
		for (int parents = 0; parents < MAX_PARENTS; parents++) {
			Object parent = (operator instanceof Scannable scannable) ? scannable.scanUnsafe(Scannable.Attr.PARENT)
					: null;
			if (parent == null || (operator instanceof Bound bound && bound.joins() > 0)) {
				return operator;
			}
			operator = parent;
		}
		return null;
	}

	private static int joinsAbove(Object joining) {
		List<Object> inputs = JoiningOperators.inputsOf(joining);
		if (inputs == null || JoiningOperators.delaysErrors(joining)) {
			return MAX_JOINS;
		}
		int joins = 0;
		for (Object input : inputs) {
			Object start = startOf(input);
			if (start == null || JoiningOperators.includes(start)) {
				return MAX_JOINS;
			}
			joins = Math.max(joins, (start instanceof Bound bound) ? bound.joins() : 0);
		}
		return joins;
	}

	/** It has the attributes of its source, and so takes its place in a chain. */
	private interface Bound extends Scannable {

		Publisher<Object> source();

		/** Returns the depth of a joining operator among its like, or else 0. */
		int joins();

		@Override
		@SuppressWarnings("rawtypes")
		default @Nullable Object scanUnsafe(Attr key) {
			return Scannable.from(source()).scanUnsafe(key);
		}

		@Override
		default String stepName() {
			return Scannable.from(source()).stepName();
		}

	}

	private static final class BoundMono extends Mono<Object> implements Bound {

		private final Mono<Object> source;

		private final int joins;

		BoundMono(Mono<Object> source, int joins) {
			this.source = source;
			this.joins = joins;
		}

		@Override
		public int joins() {
			return this.joins;
		}

		@Override
		public Publisher<Object> source() {
			return this.source;
		}

		@Override
		public void subscribe(CoreSubscriber<? super Object> actual) {
			this.source.subscribe(new TransactionSubscriber(actual));
		}

	}

	private static final class BoundFlux extends Flux<Object> implements Bound {

		private final Flux<Object> source;

		private final int joins;

		BoundFlux(Flux<Object> source, int joins) {
			this.source = source;
			this.joins = joins;
		}

		@Override
		public int joins() {
			return this.joins;
		}

		@Override
		public Publisher<Object> source() {
			return this.source;
		}

		@Override
		public void subscribe(CoreSubscriber<? super Object> actual) {
			this.source.subscribe(new TransactionSubscriber(actual));
		}

	}

}
