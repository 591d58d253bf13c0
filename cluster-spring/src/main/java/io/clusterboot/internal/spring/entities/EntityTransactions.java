package io.clusterboot.internal.spring.entities;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Field;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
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
import org.springframework.util.ReflectionUtils;

/** Finds the rollbacks that concern a class of entities. It needs spring-tx. */
final class EntityTransactions implements TransactionExecutionListener, TransactionSynchronization {

	private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	private final EntityClass entity;

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile boolean hasOperator;

	EntityTransactions(EntityClass entity, BeanFactory beans) {
		this.entity = entity;
		beans.getBeanProvider(TransactionManager.class).forEach(this::listenTo);
	}

	/** Reads the fields of an instance, whose managers may be no beans. */
	void inspect(Object target) {
		ReflectionUtils.doWithFields(this.entity.type, (field) -> onField(ReflectionUtils.getField(field, target)),
				Field::trySetAccessible);
	}

	private void onField(@Nullable Object value) {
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
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		EntityBean instance = this.entity.current.get();
		if (instance == null) {
			return;
		}
		join();
		if (instance.continuesAfterRollback() && !transaction.isReadOnly() && isInOwnCode()
				&& !this.warned.getAndSet(true)) {
			Loggers.ENTITIES.warn(
					"An entity writes after its own rollback: {} begins another transaction in the same call, with fields that were not restored. Retry with an annotation or at the caller, or change fields after the commit",
					this.entity.type.getName());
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
		boolean inside = isInOwnCode();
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

	private boolean isInOwnCode() {
		return STACK.walk((frames) -> frames.anyMatch(this::isOwn));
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
