package io.clusterboot.internal.spring.entities;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/** Reports the rollback of the reactive transaction around a method of an instance. */
record ReactiveRollback(EntityBean instance) implements TransactionSynchronization {

	@Nullable Object watch(@Nullable Object result) {
		return (result instanceof Mono<?> mono) ? TransactionSynchronizationManager.forCurrentTransaction()
			.filter((transaction) -> transaction.isSynchronizationActive() && transaction.isActualTransactionActive())
			.doOnNext((transaction) -> transaction.registerSynchronization(this))
			.onErrorComplete(NoTransactionException.class)
			.then(mono) : result;
	}

	@Override
	public Mono<Void> afterCompletion(int status) {
		return (status != STATUS_COMMITTED) ? Mono.fromRunnable(this.instance::onRollback) : Mono.empty();
	}

}
