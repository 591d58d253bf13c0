package io.clusterboot.internal.spring.cache.hibernate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.spring.cache.SharedRegion;
import org.hibernate.SessionEventListener;
import org.hibernate.cache.spi.AbstractCacheTransactionSynchronization;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.engine.spi.SharedSessionContractImplementor;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Announces each region and table that a session has changed once, at the end of its
 * transaction. It listens to the session, because Hibernate does not call
 * {@code transactionCompleted}.
 */
@SuppressWarnings("serial") // a session that is deserialized creates another one
final class SessionChanges extends AbstractCacheTransactionSynchronization implements SessionEventListener {

	private final ClusterCaches caches;

	/** Each value ends the {@link ClusterCaches#reserve() reservation} of the message. */
	private final Map<SharedRegion, Runnable> changed = new LinkedHashMap<>();

	private final long joinedStart = TransactionStart.current();

	private boolean listening;

	SessionChanges(RegionFactory factory, ClusterCaches caches) {
		super(factory);
		this.caches = caches;
	}

	@Override
	public long getCachingTimestamp() {
		return Math.min(super.getCachingTimestamp(), this.joinedStart);
	}

	static void add(SharedSessionContractImplementor session, SharedRegion region) {
		SessionChanges changes = (SessionChanges) session.getCacheTransactionSynchronization();
		if (changes.changed.containsKey(region)) {
			return;
		}
		if (!session.getTransactionCoordinator().isTransactionActive()) {
			announce(region);
			return;
		}
		if (!changes.listening) {
			changes.listening = true;
			session.getEventListenerManager().addListener(changes);
		}
		changes.changed.put(region, changes.caches.reserve());
	}

	/**
	 * Announces a change whose transaction Hibernate does not reveal. It may have ended,
	 * or it may be that of Spring.
	 */
	static void announce(SharedRegion region) {
		region.announce();
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new Repetition(region));
		}
	}

	@Override
	public void transactionCompletion(boolean successful) {
		send(SharedRegion::announce);
	}

	@Override
	public void end() {
		send(SessionChanges::announce);
	}

	private void send(Consumer<SharedRegion> announcement) {
		try {
			this.changed.keySet().forEach(announcement);
		}
		finally {
			this.changed.values().forEach(Runnable::run);
			this.changed.clear();
		}
	}

	/** A transaction keeps only one of equal synchronizations. */
	private record Repetition(SharedRegion region) implements TransactionSynchronization {

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void afterCompletion(int status) {
			this.region.announce();
		}

	}

}
