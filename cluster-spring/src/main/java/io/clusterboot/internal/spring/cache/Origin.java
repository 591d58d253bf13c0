package io.clusterboot.internal.spring.cache;

import java.util.OptionalLong;

/**
 * The earliest time at which a value may have been read. That is before its miss if the
 * database answers from the snapshot of a transaction, or JPA from the entities that the
 * transaction or the web request has loaded.
 *
 * @param since the {@link Versions version} at that time
 * @param proven false if the value may be older still
 */
record Origin(long since, boolean proven) {

	/** Returns that of a value that this thread has read after a version. */
	static Origin after(long version, CoveredCache cache) {
		OptionalLong transaction = Transactions.start();
		OptionalLong request = WebRequests.start();
		long since = Math.min(version, transaction.orElse(version));
		// A request that clears a cache must be able to fill it again
		if (request.isPresent() && cache.isChangedByOthersAfter(request.getAsLong())) {
			since = Math.min(since, request.getAsLong());
		}
		return new Origin(since, transaction.isPresent() || request.isPresent());
	}

	/**
	 * Returns that of a value that the application puts without a miss. A view in a field
	 * is older than the changes of the application itself, which must not reject it.
	 */
	static Origin unknown(long viewCreatedAt, CoveredCache cache) {
		long version = Versions.current();
		return new Origin(after(cache.isChangedByOthersAfter(viewCreatedAt) ? viewCreatedAt : version, cache).since(),
				false);
	}

}
