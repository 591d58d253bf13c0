package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Field;

import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Reports each rollback during a turn to its instance. It needs spring-tx.
 */
final class EntityTransactions implements Transaction.Participant {

	/** No transaction begins after this start. */
	private static final long NO_TURN = Long.MAX_VALUE;

	private final EntityBean instance;

	private final EntityClass type;

	private final Rollbacks rollbacks;

	private volatile long turnStart = NO_TURN;

	private volatile boolean asynchronous;

	private volatile boolean invoked;

	EntityTransactions(EntityBean instance, EntityClass type, Rollbacks rollbacks) {
		this.instance = instance;
		this.type = type;
		this.rollbacks = rollbacks;
	}

	/** Observes the managers in the fields of an instance, which may be no beans. */
	void observeManagersOf(Object target) {
		ReflectionUtils.doWithFields(this.type.type, (field) -> {
			Object value = field.get(target);
			this.rollbacks
				.observe((value instanceof TransactionTemplate template) ? template.getTransactionManager() : value);
		}, Field::trySetAccessible);
	}

	void enter(boolean asynchronous) {
		this.asynchronous = asynchronous;
		this.invoked = false;
		this.turnStart = this.rollbacks.enter(this);
	}

	/** A turn that ends with its thread is not concerned by what follows its result. */
	void leave() {
		this.rollbacks.leave();
		if (!this.asynchronous) {
			endTurn();
		}
	}

	/** An activation has nothing to discard. */
	void endTurn() {
		if (this.instance.isActive()) {
			checkOtherThreads();
		}
		this.turnStart = NO_TURN;
	}

	/** A further invocation in one turn may be a retry. */
	void onInvocation() {
		if (this.invoked) {
			checkOtherThreads();
		}
		this.invoked = true;
		join(Transaction.ofThread());
	}

	/** Reports the rollbacks on other threads since the start of the turn. */
	void checkOtherThreads() {
		if (this.rollbacks.anySince(this.turnStart, this.asynchronous) && !this.instance.isDirty()) {
			onRollbackOf("a transaction on another thread");
		}
	}

	/** Returns what follows the rollback of a transaction that begins in a turn. */
	Runnable onBegin(TransactionExecution execution) {
		String name = execution.getTransactionName();
		if (name.startsWith(this.type.type.getName() + ".")) {
			return this.instance::onRollback;
		}
		if (!execution.isReadOnly() && this.instance.continuesAfterRollback()) {
			this.type.warnOfWriteAfterRollback();
		}
		return () -> onRollbackOf(name.isEmpty() ? "a transaction without a name" : "the transaction " + name);
	}

	private void onRollbackOf(String transaction) {
		this.instance.onRollback();
		if (this.instance.isDirty()) {
			this.type.warnOfRollback(transaction);
		}
	}

	/** Joins the transaction around a method, whose manager may be unobserved. */
	void join(@Nullable Transaction transaction) {
		if (transaction != null) {
			transaction.join(Stage.ENTITIES, this, () -> this);
		}
	}

	@Override
	public void onRollbackTo(Object savepoint) {
		this.instance.onRollback();
	}

	@Override
	public void afterCompletion(Outcome outcome) {
		if (outcome != Outcome.COMMITTED) {
			this.instance.onRollback();
		}
	}

}
