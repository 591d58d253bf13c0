/**
 * What caches, events, locks and entities know of Spring's transactions. No feature
 * registers a callback of its own with Spring, so their order is declared in one place.
 * <p>
 * In reading order: a feature joins the current {@code Transaction} as a participant.
 * {@code TransactionObserver} connects the transactions of threads, and
 * {@code ReactiveTransactions} those of Reactor, which {@code CurrentContext} and
 * {@code TransactionalCoroutines} bring to the thread. To add a feature, add a
 * {@code Transaction.Stage}.
 */
@NullMarked
package io.clusterboot.internal.spring.transactions;

import org.jspecify.annotations.NullMarked;
