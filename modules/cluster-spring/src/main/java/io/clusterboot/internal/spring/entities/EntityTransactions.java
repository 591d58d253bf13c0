package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.spring.entities.EntityCode.Runner;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import io.clusterboot.internal.spring.transactions.TransactionObserver;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Reports the rollbacks that concern one instance. It needs spring-tx.
 * <ul>
 * <li>A transaction around one of its methods always counts, as does one without a name
 * from a template, an operator or a manager in a field.
 * <li>Any other one that its code runs in counts if the turn may have changed a field.
 * Otherwise the rollback has left nothing behind, and unsaved fields would be lost. So
 * does the template of a bean that gets objects from an instance with a template.
 * <li>The remaining ones of other beans never count.
 * </ul>
 */
final class EntityTransactions implements TransactionObserver.Watcher, Transaction.Participant {

	/** Limits the work that a snapshot adds to each turn. */
	private static final int MAX_VALUES = 1000;

	/** The instances whose current turn may run a transaction on another thread. */
	private static final Set<EntityTransactions> RUNNING = ConcurrentHashMap.newKeySet();

	private final EntityBean instance;

	private final Object target;

	private final EntityClass type;

	private boolean hasTemplate;

	private boolean hasOperator;

	private final List<String> operatorNames = new ArrayList<>();

	private volatile Snapshot beforeTurn = Snapshot.UNKNOWN;

	private volatile long turnBeganNanos;

	/** Set during an observed rollback, which {@link #onRollback} judges. */
	private volatile @Nullable Thread rollingBack;

	private volatile long reactiveRollbacksBeforeTurn;

	EntityTransactions(EntityBean instance, Object target, EntityClass type) {
		this.instance = instance;
		this.target = target;
		this.type = type;
	}

	/** Returns whether there are any. */
	static boolean observeManagers(BeanFactory beans) {
		List<TransactionManager> managers = beans.getBeanProvider(TransactionManager.class).stream().toList();
		managers.forEach(TransactionObserver::observe);
		TransactionObserver.watchOtherThreads(EntityTransactions::onRollbackOfAnotherThread);
		return !managers.isEmpty();
	}

	/** Reads the fields of an instance, whose managers may be no beans. */
	void inspect() {
		ReflectionUtils.doWithFields(this.type.type, (field) -> onField(ReflectionUtils.getField(field, this.target)),
				Field::trySetAccessible);
	}

	private void onField(@Nullable Object value) {
		TransactionObserver
			.observe((value instanceof TransactionTemplate template) ? template.getTransactionManager() : value);
		this.hasTemplate |= value instanceof TransactionOperations || value instanceof PlatformTransactionManager;
		this.hasOperator |= value instanceof TransactionalOperator || value instanceof ReactiveTransactionManager;
		if (value instanceof TransactionalOperator) {
			// an operator has no getter for its definition
			ReflectionUtils.doWithFields(value.getClass(), (field) -> {
				if (field.get(value) instanceof TransactionDefinition definition) {
					this.operatorNames.add(Objects.toString(definition.getName(), ""));
				}
			}, Field::trySetAccessible);
		}
	}

	void enter() {
		if (this.hasOperator) {
			this.reactiveRollbacksBeforeTurn = TransactionObserver.unnamedReactiveRollbacks();
		}
		if (watchesCallbacks()) {
			this.beforeTurn = snapshot();
			this.turnBeganNanos = System.nanoTime();
			RUNNING.add(this);
		}
		TransactionObserver.watch(this);
	}

	void leave() {
		TransactionObserver.watch(null);
	}

	/** An asynchronous turn ends after it has left its thread. */
	void endTurn() {
		if (watchesCallbacks()) {
			RUNNING.remove(this);
			this.beforeTurn = Snapshot.UNKNOWN;
		}
	}

	private boolean watchesCallbacks() {
		return this.type.callbacksDiscard && (this.hasTemplate || this.hasOperator || this.type.hasManagers);
	}

	private Snapshot snapshot() {
		return Snapshot.of(this.target, MAX_VALUES, code()::isForeign);
	}

	private EntityCode code() {
		return this.type.code.obtain();
	}

	/** No thread tells whose reactive rollback it was, so each one in a turn counts. */
	boolean mayHaveRolledBack() {
		return this.hasOperator && TransactionObserver.unnamedReactiveRollbacks() != this.reactiveRollbacksBeforeTurn;
	}

	/** Takes the current transaction for its own, with its savepoints. */
	void join(@Nullable Transaction transaction) {
		if (transaction != null) {
			transaction.join(Stage.ENTITIES, this, () -> this);
		}
	}

	private boolean isOfOwnMethod(String name) {
		return name.startsWith(this.type.type.getName() + ".");
	}

	@Override
	public void onBegin(TransactionExecution execution) {
		Transaction transaction = Transaction.ofThread();
		if (isOfOwnMethod(execution.getTransactionName())) {
			join(transaction);
			return;
		}
		if (transaction != null) {
			// A nested transaction does not replace the participant of its outer one
			transaction.join(Stage.ENTITIES, this.instance, () -> new BegunInTurn(execution));
		}
		// The attempt of an annotated retry gets other fields
		if (!execution.isReadOnly() && this.instance.continuesAfterRollback() && code().runner() == Runner.ENTITY) {
			this.type.warnOfWriteAfterRollback();
		}
	}

	@Override
	public void beforeRollback() {
		this.rollingBack = Thread.currentThread();
	}

	@Override
	public void onRollback(TransactionExecution execution) {
		this.rollingBack = null;
		if (isOfOwnMethod(execution.getTransactionName()) || counts(execution)) {
			this.instance.onRollback();
		}
	}

	private boolean counts(TransactionExecution execution) {
		boolean mayBeOwn = execution.getTransactionName().isEmpty() && this.hasTemplate;
		if (!watchesCallbacks()) {
			return mayBeOwn;
		}
		boolean writes = !execution.isReadOnly();
		return switch (code().runner()) {
			case ENTITY -> mayBeOwn || (writes && mayHaveChanged());
			case BEAN_WITH_OBJECTS -> mayBeOwn && writes && mayHaveChanged();
			case BEAN_WITH_VALUES -> false;
			case NOT_CALLED_BY_ENTITY -> mayBeOwn;
		};
	}

	private boolean mayHaveChanged() {
		Snapshot before = this.beforeTurn;
		if (!before.isKnown() && RUNNING.contains(this)) {
			this.type.warnOfUnknownFields();
		}
		return !before.matches(snapshot());
	}

	/** Neither a stack nor a name tells the instance, so each turn that fits counts. */
	private static void onRollbackOfAnotherThread(TransactionExecution execution) {
		Map<EntityCode, Runner> runners = new HashMap<>();
		long began = Transaction.start().orElseGet(System::nanoTime);
		for (EntityTransactions each : RUNNING) {
			long turn = each.turnBeganNanos;
			boolean fits = (execution instanceof ReactiveTransaction)
					? each.operatorNames.contains(execution.getTransactionName())
					: began - turn >= 0 && runners.computeIfAbsent(each.code(), EntityCode::runner) == Runner.ENTITY;
			if (fits && each.mayHaveChanged() && RUNNING.contains(each) && each.turnBeganNanos == turn) {
				each.instance.onRollback();
			}
		}
	}

	@Override
	public void onRollbackTo(Object savepoint) {
		if (this.rollingBack != Thread.currentThread()) {
			this.instance.onRollback();
		}
	}

	@Override
	public void afterCompletion(Outcome outcome) {
		if (outcome != Outcome.COMMITTED) {
			this.instance.onRollback();
		}
	}

	/** Reports the rollbacks that a listener misses, as to a manual savepoint. */
	private final class BegunInTurn implements Transaction.Participant {

		private final TransactionExecution execution;

		BegunInTurn(TransactionExecution execution) {
			this.execution = execution;
		}

		@Override
		public void onRollbackTo(Object savepoint) {
			afterCompletion(Outcome.ROLLED_BACK);
		}

		@Override
		public void afterCompletion(Outcome outcome) {
			if (outcome != Outcome.COMMITTED && EntityTransactions.this.rollingBack != Thread.currentThread()) {
				onRollback(this.execution);
			}
		}

	}

}
