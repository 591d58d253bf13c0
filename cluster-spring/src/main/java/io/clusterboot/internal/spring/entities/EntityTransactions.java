package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Field;

import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import io.clusterboot.internal.spring.transactions.TransactionObserver;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Reports the rollbacks that concern one instance. A transaction is its own if it
 * surrounds one of its methods, or has the name of one. One without a name is its own if
 * the instance has a template, an operator or a manager in a field. It needs spring-tx.
 */
final class EntityTransactions implements TransactionObserver.Watcher, Transaction.Participant {

	private final EntityBean instance;

	private final EntityClass type;

	private boolean hasTemplate;

	private boolean hasOperator;

	/** Set during an observed rollback, which {@link #onRollback} judges by its name. */
	private volatile @Nullable Thread rollingBack;

	private volatile long reactiveRollbacksBeforeTurn;

	EntityTransactions(EntityBean instance, EntityClass type) {
		this.instance = instance;
		this.type = type;
	}

	static void observeManagers(BeanFactory beans) {
		beans.getBeanProvider(TransactionManager.class).forEach(TransactionObserver::observe);
	}

	/** Reads the fields of an instance, whose managers may be no beans. */
	void inspect(Object target) {
		ReflectionUtils.doWithFields(this.type.type, (field) -> onField(ReflectionUtils.getField(field, target)),
				Field::trySetAccessible);
	}

	private void onField(@Nullable Object value) {
		TransactionObserver
			.observe((value instanceof TransactionTemplate template) ? template.getTransactionManager() : value);
		this.hasTemplate |= value instanceof TransactionOperations || value instanceof PlatformTransactionManager;
		this.hasOperator |= value instanceof TransactionalOperator || value instanceof ReactiveTransactionManager;
	}

	void enter() {
		if (this.hasOperator) {
			this.reactiveRollbacksBeforeTurn = TransactionObserver.unnamedReactiveRollbacks();
		}
		TransactionObserver.watch(this);
	}

	void leave() {
		TransactionObserver.watch(null);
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

	private boolean isOwn(String name) {
		return name.isEmpty() ? this.hasTemplate : name.startsWith(this.type.type.getName() + ".");
	}

	@Override
	public void onBegin(String name, boolean readOnly) {
		if (isOwn(name)) {
			join(Transaction.ofThread());
			// The attempt of an annotated retry gets other fields
			if (name.isEmpty() && !readOnly && this.instance.continuesAfterRollback()) {
				this.type.warnOfWriteAfterRollback();
			}
		}
	}

	@Override
	public void beforeRollback() {
		this.rollingBack = Thread.currentThread();
	}

	@Override
	public void onRollback(String name) {
		this.rollingBack = null;
		if (isOwn(name)) {
			this.instance.onRollback();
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

}
