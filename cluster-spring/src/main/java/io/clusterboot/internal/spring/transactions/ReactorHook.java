package io.clusterboot.internal.spring.transactions;

import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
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

	/** Reactor joins a chain of one of these into one operator, unless it is wrapped. */
	private static final Set<String> FLATTENED = Set.of("MonoIgnoreThen", "MonoWhen", "MonoZip", "MonoDelayUntil",
			"MonoFirstWithSignal", "FluxConcatArray", "FluxMerge", "FluxMergeComparing", "FluxZip",
			"FluxFirstWithSignal");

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

	private int users;

	private ReactorHook(String name, Function<? super Publisher<Object>, ? extends Publisher<Object>> wrapping) {
		this.key = ReactorHook.class.getName() + "." + name;
		this.wrapping = wrapping;
	}

	synchronized Runnable install() {
		if (this.users++ == 0) {
			Hooks.onEachOperator(this.key, this.wrapping);
			// With subscribeOn, the code of defer and fromRunnable precedes all signals.
			Schedulers.onScheduleHook(this.key, TransactionSubscriber::carry);
		}
		AtomicBoolean installed = new AtomicBoolean(true);
		return () -> uninstall(installed);
	}

	private synchronized void uninstall(AtomicBoolean installed) {
		if (installed.getAndSet(false) && --this.users == 0) {
			Hooks.resetOnEachOperator(this.key);
			Schedulers.resetOnScheduleHook(this.key);
		}
	}

	/**
	 * It avoids a lift, around which automatic context propagation would restore all
	 * thread-local values for each signal.
	 */
	private static Publisher<Object> wrap(Publisher<Object> source) {
		if (source instanceof Callable || source instanceof Bound || isSpared(source)) {
			return source;
		}
		if (source instanceof Mono<Object> mono) {
			return new BoundMono(mono);
		}
		return (source instanceof Flux<Object> flux && !(flux instanceof ConnectableFlux)
				&& !(flux instanceof GroupedFlux)) ? new BoundFlux(flux) : LIFT.apply(source);
	}

	private static boolean isSpared(Publisher<Object> source) {
		Object operator = source;
		int parents = 0;
		while (operator instanceof Scannable scannable && parents < MAX_PARENTS) {
			operator = scannable.scanUnsafe(Scannable.Attr.PARENT);
			parents++;
		}
		return parents == MAX_PARENTS || FLATTENED.contains(source.getClass().getSimpleName());
	}

	/** It has the attributes of its source, and so takes its place in a chain. */
	private interface Bound extends Scannable {

		Publisher<Object> source();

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

		BoundMono(Mono<Object> source) {
			this.source = source;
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

		BoundFlux(Flux<Object> source) {
			this.source = source;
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
