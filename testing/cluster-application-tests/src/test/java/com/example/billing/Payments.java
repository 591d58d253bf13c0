package com.example.billing;

import java.time.Duration;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import reactor.core.publisher.Mono;

/** Examples of the page about locks. */
class Payments {

	private final ClusterLocks locks;

	private final Ledger ledger;

	Payments(ClusterLocks locks, Ledger ledger) {
		this.locks = locks;
		this.ledger = ledger;
	}

	boolean export() throws InterruptedException {
		try (ClusterLock lock = this.locks.acquire("export", Duration.ZERO)) {
			this.ledger.export(lock.token());
			return true;
		}
		catch (LockNotAcquiredException ex) {
			if (ex.reason() == LockNotAcquiredException.Reason.HELD) {
				return false; // the holder exports
			}
			throw ex;
		}
	}

	Mono<String> book(String account) {
		return Mono.fromFuture(() -> this.locks.withLock("account-" + account, Duration.ofSeconds(5),
				(lock) -> this.ledger.book(account, lock.token()).toFuture()));
	}

	/** Stores payments. */
	interface Ledger {

		void export(long token);

		Mono<String> book(String account, long token);

	}

}
