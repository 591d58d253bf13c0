package com.example.contract.caches;

import java.util.concurrent.CompletableFuture;

import reactor.core.publisher.Mono;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/** Its commits wait until the test lets them end. */
@SuppressWarnings("serial")
class ReactiveDatabase extends AbstractReactiveTransactionManager {

	final CompletableFuture<Void> commit = new CompletableFuture<>();

	@Override
	protected Object doGetTransaction(TransactionSynchronizationManager manager) {
		return new Object();
	}

	@Override
	protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
			TransactionDefinition definition) {
		return Mono.empty();
	}

	@Override
	protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
		return Mono.fromFuture(this.commit);
	}

	@Override
	protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
		return Mono.empty();
	}

}
