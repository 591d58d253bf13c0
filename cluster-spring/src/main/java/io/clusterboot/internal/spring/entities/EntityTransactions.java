package io.clusterboot.internal.spring.entities;

import java.lang.StackWalker.StackFrame;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** Finds the rollbacks that concern a class of entities. It needs spring-tx. */
final class EntityTransactions implements TransactionExecutionListener, TransactionSynchronization {

	private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	private final EntityClass entity;

	private volatile boolean hasOperator;

	EntityTransactions(EntityClass entity, BeanFactory beans) {
		this.entity = entity;
		beans.getBeanProvider(TransactionManager.class).forEach(this::listenTo);
	}

	/** Notes the value of a field, whose manager may be no bean. */
	void onField(@Nullable Object value) {
		listenTo((value instanceof TransactionTemplate template) ? template.getTransactionManager() : value);
		if (value instanceof TransactionalOperator || value instanceof ReactiveTransactionManager) {
			this.hasOperator = true;
		}
	}

	private void listenTo(@Nullable Object candidate) {
		if (candidate instanceof ConfigurableTransactionManager manager) {
			// other threads iterate over the present listeners
			synchronized (manager) {
				var listeners = new LinkedHashSet<>(manager.getTransactionExecutionListeners());
				if (listeners.add(this)) {
					manager.setTransactionExecutionListeners(new CopyOnWriteArrayList<>(listeners));
				}
			}
		}
	}

	@Override
	public void beforeBegin(TransactionExecution transaction) {
		EntityBean instance = this.entity.current.get();
		if (instance != null && !instance.wasRefused()) {
			STACK.walk((frames) -> frames.filter(this::isOwn).findFirst())
				.ifPresent((frame) -> Assert.state(instance.mayAttempt(frame.toString()) || isInAnotherBean(),
						EntityBean.RETRY_REFUSED));
		}
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		if (this.entity.current.get() != null) {
			join();
		}
	}

	/** Listeners miss manual savepoints, and the managers that are not known. */
	void join() {
		if (TransactionSynchronizationManager.isSynchronizationActive()
				&& TransactionSynchronizationManager.isActualTransactionActive()) {
			TransactionSynchronizationManager.registerSynchronization(this);
		}
	}

	@Override
	public void savepointRollback(Object savepoint) {
		onRollback();
	}

	@Override
	public void afterCompletion(int status) {
		if (status != STATUS_COMMITTED) {
			onRollback();
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
		if (failure != null) {
			afterRollback(transaction, failure);
		}
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
		if (!(transaction instanceof ReactiveTransaction)) {
			onRollback();
		}
		else if (this.hasOperator) {
			this.entity.unattributedRollbacks.incrementAndGet();
		}
	}

	private void onRollback() {
		EntityBean instance = this.entity.current.get();
		boolean inside = STACK.walk((frames) -> frames.anyMatch(this::isOwn));
		if (inside && isInAnotherBean()) {
			return;
		}
		if (instance != null) {
			instance.onRollback();
		}
		else if (inside) {
			this.entity.unattributedRollbacks.incrementAndGet();
		}
	}

	private boolean isOwn(StackFrame frame) {
		return this.entity.hasCodeIn(frame.getDeclaringClass());
	}

	/** Whether the entity has called a singleton that cannot call it back. */
	private boolean isInAnotherBean() {
		return STACK
			.walk((frames) -> frames.takeWhile((frame) -> !isOwn(frame))
				.filter((frame) -> this.entity.isSingleton(frame.getDeclaringClass()))
				.reduce((inner, outer) -> outer))
			// the frames of a native image have no parameters
			.filter((called) -> !NativeDetector.inNativeImage()
					&& called.getMethodType().parameterList().stream().noneMatch(this::isCallback))
			.isPresent();
	}

	private boolean isCallback(Class<?> type) {
		return this.entity.hasCodeIn(type) || (type.isInterface() && !type.isSealed()
				&& Stream.of(Iterable.class, Map.class).noneMatch((data) -> data.isAssignableFrom(type)));
	}

}
