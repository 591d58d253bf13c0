package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import org.jspecify.annotations.Nullable;

/**
 * The earliest time at which a value may have been read. That is before its miss if the
 * database answers from the snapshot of a transaction, or JPA from the entities that the
 * transaction or the web request has loaded.
 *
 * @param since the {@link Versions version} at that time
 * @param missedAt the version at the miss
 * @param proven false if the value may be older still
 * @param uncommitted whether the value may be a change that is never committed
 * @param scopes keep the value if the cache rejects it
 */
record Origin(long since, long missedAt, boolean proven, boolean uncommitted, List<Scope> scopes) {

	/** Returns that of a value that this thread has read after a version. */
	static Origin after(long version, CoveredCache cache) {
		OptionalLong began = Transaction.start();
		long snapshot = began.isPresent() ? Math.min(version, Versions.before(began.getAsLong())) : version;
		WebRequests.Request request = WebRequests.current();
		// A request that clears a cache must be able to fill it again
		long since = (request != null && cache.isChangedByOthersAfter(request.began()))
				? Math.min(snapshot, request.began()) : snapshot;
		Transaction transaction = Transaction.current();
		boolean uncommitted = transaction != null && transaction.readsUncommitted();
		List<Scope> scopes = new ArrayList<>(2);
		KeptValues ofTransaction = keptBy(transaction);
		if (ofTransaction != null) {
			scopes.add(new Scope(ofTransaction, version));
		}
		if (request != null && !uncommitted) {
			// Its next transaction has a newer snapshot
			scopes.add(new Scope(request.kept(), snapshot));
		}
		return new Origin(since, version, true, uncommitted, scopes);
	}

	static @Nullable KeptValues keptBy(@Nullable Transaction transaction) {
		return (transaction != null) ? transaction.join(Stage.CACHES, KeptValues.class, KeptValues::new) : null;
	}

	/**
	 * Returns that of a value that the application puts without a miss. A view in a field
	 * is older than the changes of the application itself, which must not reject it.
	 */
	static Origin unknown(long viewCreatedAt, CoveredCache cache) {
		long version = Versions.current();
		Origin known = after(cache.isChangedByOthersAfter(viewCreatedAt) ? viewCreatedAt : version, cache);
		return new Origin(known.since, version, false, known.uncommitted, known.scopes);
	}

	/** Where a value is kept, until its key has an invalidation after a version. */
	record Scope(KeptValues values, long version) {
	}

}
