package io.clusterboot.internal.spring.ownership;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.ownership.HeldLock;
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

	private static final ThreadLocal<Map<BeanFactory, Claims>> OF_THREAD = ThreadLocal.withInitial(HashMap::new);

	private static final Observer OBSERVER = new Observer();

	private final Set<HeldLock> givenUp = OF_THREAD.get()
		.values()
		.stream()
		.flatMap(Claims::inDoubt)
		.filter(HeldLock::isGivenUp)
		.collect(Collectors.toSet());

	private OpenLocks() {
	}

	/**
	 * Returns the listener for the locks of an application. The transaction managers stay
	 * as they are until the first lock.
	 */
	public static Function<HeldLock, Runnable> listener(BeanFactory beans) {
		SingletonSupplier<Observer> observer = SingletonSupplier.of(() -> OBSERVER.addTo(beans));
		return (claim) -> {
			Map<BeanFactory, Claims> ofThread = OF_THREAD.get();
			Claims claims = ofThread.computeIfAbsent(beans, (first) -> new Claims());
			claims.open.add(claim);
			claim.reportDoubtTo(claims.doubtful);
			observer.obtain().joinTransaction();
			return () -> {
				claim.reportDoubtTo(null);
				claims.doubtful.remove(claim);
				claims.open.remove(claim);
				if (claims.open.isEmpty()) {
					ofThread.remove(beans, claims);
				}
			};
		};
	}

	@Override
	public void beforeCommit() {
		Predicate<HeldLock> guards = (claim) -> !this.givenUp.contains(claim);
		for (Claims claims : OF_THREAD.get().values()) {
			claims.open.stream().filter(guards).findFirst().ifPresent(HeldLock::confirm);
			claims.inDoubt().filter(guards).forEach(HeldLock::confirm);
		}
	}

	@Override
	public void afterCompletion(Transaction.Outcome outcome) {
		// the holder closes its locks
	}

	/**
	 * The locks of one application share a lease, so one stands for all that are not in
	 * doubt.
	 */
	private static final class Claims {

		private final Set<HeldLock> open = new LinkedHashSet<>();

		private final Set<HeldLock> doubtful = ConcurrentHashMap.newKeySet();

		private Stream<HeldLock> inDoubt() {
			return this.doubtful.stream().filter(this.open::contains);
		}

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
