package io.clusterboot.internal.spring.cache.hibernate;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.spring.cache.KeptValues;
import io.clusterboot.internal.spring.cache.SharedRegion;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import org.hibernate.SessionEventListener;
import org.hibernate.cache.spi.AbstractCacheTransactionSynchronization;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.hibernate.engine.spi.SharedSessionContractImplementor;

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

	/** A session that joins late, as with JTA, reads a snapshot that is older than it. */
	private final long joinedStart = startOfTransaction();

	/** The values that regions have rejected, because the transaction is too old. */
	private final KeptValues kept = new KeptValues();

	private long keptSince;

	private boolean listening;

	SessionChanges(RegionFactory factory, ClusterCaches caches) {
		super(factory);
		this.caches = caches;
	}

	@Override
	public long getCachingTimestamp() {
		return Math.min(super.getCachingTimestamp(), this.joinedStart);
	}

	/** Returns a time by Hibernate's clock; the greatest one without a transaction. */
	private static long startOfTransaction() {
		OptionalLong began = Transaction.start();
		if (began.isEmpty()) {
			return Long.MAX_VALUE;
		}
		// Each clock rounds by up to 1 ms
		long ageMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began.getAsLong()) + 2;
		return SimpleTimestamper.next() - ageMs * SimpleTimestamper.ONE_MS;
	}

	/** Returns the values of the current transaction of a session. */
	static KeptValues keptBy(SharedSessionContractImplementor session) {
		SessionChanges changes = (SessionChanges) session.getCacheTransactionSynchronization();
		if (changes.keptSince != changes.getCachingTimestamp()) {
			changes.keptSince = changes.getCachingTimestamp();
			changes.kept.clear();
		}
		return changes.kept;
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
		Transaction transaction = Transaction.ofThread();
		if (transaction != null) {
			transaction.<Transaction.Participant>join(Stage.CACHES, region, () -> (outcome) -> region.announce());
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

}
