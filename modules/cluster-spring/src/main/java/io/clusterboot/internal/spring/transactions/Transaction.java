package io.clusterboot.internal.spring.transactions;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.ClassUtils;

/**
 * One transaction of Spring, of a thread or reactive, and the features that take part in
 * it. It works without {@code spring-tx}, where no transaction is ever current.
 */
public final class Transaction {

	/** Whether the application has {@code spring-tx}. */
	public static final boolean SUPPORTED = ClassUtils.isPresent("org.springframework.transaction.TransactionManager",
			Transaction.class.getClassLoader());

	private final long beganNanos = System.nanoTime();

	private final boolean readOnly;

	private final boolean readsUncommitted;

	/** Operators of one transaction may run in parallel, so its monitor guards these. */
	private final Map<Stage, Map<Object, Participant>> participants = new EnumMap<>(Stage.class);

	private boolean completed;

	Transaction(boolean readOnly, @Nullable Integer isolation) {
		this.readOnly = readOnly;
		this.readsUncommitted = Objects.equals(isolation, TransactionDefinition.ISOLATION_READ_UNCOMMITTED);
	}

	/** Returns the transaction of the current code, if it has not completed. */
	public static @Nullable Transaction current() {
		Transaction ofThread = ofThread();
		return (ofThread != null) ? ofThread : ReactiveTransactions.current();
	}

	/** Returns the same without reactive transactions. */
	public static @Nullable Transaction ofThread() {
		return SUPPORTED ? TransactionObserver.current() : null;
	}

	/**
	 * Returns the {@link System#nanoTime()} at the start of the current transaction, also
	 * in the listeners of its end, where it still has its persistence context. Unless its
	 * manager is {@link TransactionObserver#observe observed}, that is when a feature has
	 * first asked for it.
	 */
	public static OptionalLong start() {
		Transaction current = current();
		Transaction found = (current == null && SUPPORTED) ? TransactionObserver.completing() : current;
		return (found != null) ? OptionalLong.of(found.beganNanos) : OptionalLong.empty();
	}

	public boolean isReadOnly() {
		return this.readOnly;
	}

	public boolean readsUncommitted() {
		return this.readsUncommitted;
	}

	/**
	 * Returns the participant with a key, and creates it on the first call. A reactive
	 * transaction needs {@link #join(Stage, Object, Supplier, Consumer)} for changes.
	 */
	@SuppressWarnings("unchecked")
	public synchronized <P extends Participant> P join(Stage stage, Object key, Supplier<P> factory) {
		return this.completed ? factory.get()
				: (P) this.participants.computeIfAbsent(stage, (absent) -> new LinkedHashMap<>())
					.computeIfAbsent(key, (absent) -> factory.get());
	}

	/**
	 * Changes a participant. If another thread has just completed the transaction, as
	 * after a cancellation, the participant completes at once with an unknown outcome.
	 */
	public <P extends Participant> void join(Stage stage, Object key, Supplier<P> factory, Consumer<P> change) {
		P participant;
		synchronized (this) {
			participant = join(stage, key, factory);
			change.accept(participant);
			if (!this.completed) {
				return;
			}
		}
		participant.afterCompletion(Outcome.UNKNOWN);
	}

	synchronized List<Participant> participants() {
		List<Participant> all = new ArrayList<>();
		this.participants.values().forEach((ofStage) -> all.addAll(ofStage.values()));
		return all;
	}

	/** Takes a status of {@link TransactionSynchronization}. */
	void complete(int status) {
		List<Participant> all;
		synchronized (this) {
			all = participants();
			this.participants.clear();
			this.completed = true;
		}
		Outcome outcome = switch (status) {
			case TransactionSynchronization.STATUS_COMMITTED -> Outcome.COMMITTED;
			case TransactionSynchronization.STATUS_ROLLED_BACK -> Outcome.ROLLED_BACK;
			default -> Outcome.UNKNOWN;
		};
		for (Participant participant : all) {
			try {
				participant.afterCompletion(outcome);
			}
			catch (RuntimeException | Error ex) {
				// A failing cache must not keep a lock
				Loggers.MESSAGING.error("An action at the end of a transaction has failed. "
						+ "The outcome stands, but events, cache changes or the release of a lock may be "
						+ "missing. Unless your own code has thrown the exception, report this as a bug", ex);
			}
		}
	}

	/** The order of the participants. All precede the application's listeners. */
	public enum Stage {

		/** A listener of an event, and the next holder of a lock, find no old value. */
		CACHES,

		/** The events of the next holder of a lock follow those of this one. */
		EVENTS,

		LOCKS,

		ENTITIES

	}

	/** How a transaction has ended. */
	public enum Outcome {

		COMMITTED, ROLLED_BACK, UNKNOWN

	}

	/** The part of a feature in one transaction. A reactive one reports only its end. */
	@FunctionalInterface
	public interface Participant {

		/** An exception causes a rollback. */
		default void beforeCommit() {
		}

		default void onSavepoint(Object savepoint) {
		}

		default void onRollbackTo(Object savepoint) {
		}

		void afterCompletion(Outcome outcome);

	}

}
