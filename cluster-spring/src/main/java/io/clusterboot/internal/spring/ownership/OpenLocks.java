package io.clusterboot.internal.spring.ownership;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.clusterboot.internal.ownership.LockClaim;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.TransactionObserver;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Fails the commit of a writing transaction during which its thread has lost a lock that
 * is still open. A transaction that begins after the holder has learned of the loss
 * commits, because it may record that the work has ended.
 */
public final class OpenLocks implements Transaction.Participant {

	private static final ThreadLocal<Set<LockClaim>> OF_THREAD = ThreadLocal.withInitial(HashSet::new);

	private static final Observer OBSERVER = new Observer();

	private final Set<LockClaim> givenUp = OF_THREAD.get()
		.stream()
		.filter(LockClaim::isGivenUp)
		.collect(Collectors.toSet());

	private OpenLocks() {
	}

	/**
	 * Returns the listener for the locks of an application. The transaction managers stay
	 * as they are until the first lock.
	 */
	public static Function<LockClaim, Runnable> listener(BeanFactory beans) {
		SingletonSupplier<Observer> observer = SingletonSupplier.of(() -> OBSERVER.addTo(beans));
		return (claim) -> {
			Set<LockClaim> open = OF_THREAD.get();
			open.add(claim);
			observer.obtain().joinTransaction();
			return () -> open.remove(claim);
		};
	}

	@Override
	public void beforeCommit() {
		OF_THREAD.get().stream().filter((claim) -> !this.givenUp.contains(claim)).forEach(LockClaim::confirm);
	}

	@Override
	public void afterCompletion(Transaction.Outcome outcome) {
		// the holder closes its locks
	}

	private static final class Observer implements TransactionExecutionListener, BeanPostProcessor {

		/** Observes the present and the future managers, and creates none. */
		private Observer addTo(@Nullable BeanFactory factory) {
			if (!(factory instanceof ConfigurableListableBeanFactory beans)) {
				return this;
			}
			beans.addBeanPostProcessor(this);
			for (String name : beans.getBeanNamesForType(TransactionManager.class, false, false)) {
				TransactionObserver.appendListener(beans.getSingleton(name), this);
			}
			return addTo(beans.getParentBeanFactory());
		}

		@Override
		public Object postProcessAfterInitialization(Object bean, String beanName) {
			TransactionObserver.appendListener(bean, this);
			return bean;
		}

		@Override
		public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
			if (failure == null && !OF_THREAD.get().isEmpty()) {
				joinTransaction();
			}
		}

		private void joinTransaction() {
			Transaction transaction = Transaction.ofThread();
			if (transaction != null && !transaction.isReadOnly()) {
				transaction.join(Transaction.Stage.LOCKS, OpenLocks.class, OpenLocks::new);
			}
		}

	}

}
