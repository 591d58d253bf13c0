package io.clusterboot.internal.spring.entities;

import java.util.Map;
import java.util.Set;

import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Explains the failures of callers that may have exhausted a pool of connections. */
final class HeldConnections {

	private static final Set<String> HOLDERS = Set.of("ConnectionHolder", "EntityManagerHolder", "SessionHolder");

	private static final Set<String> NO_CONNECTION = Set.of("CannotCreateTransactionException",
			"CannotGetJdbcConnectionException", "DataAccessResourceFailureException", "JDBCConnectionException",
			"SQLTransientConnectionException");

	private static final String HINT = ". The caller has an open transaction or EntityManager, so the entity may have waited for a connection of the pool or a row lock that its callers hold. Call entities outside @Transactional, and set spring.jpa.open-in-view=false";

	private HeldConnections() {
	}

	static boolean onCurrentThread() {
		Map<Object, Object> resources = Transaction.SUPPORTED ? TransactionSynchronizationManager.getResourceMap()
				: Map.of();
		return !resources.isEmpty() && resources.values()
			.stream()
			.anyMatch((resource) -> HOLDERS.contains(resource.getClass().getSimpleName()));
	}

	static Throwable explain(Throwable failure) {
		if (failure instanceof UndeliveredException late && late.reason() == Reason.TIMEOUT) {
			return new UndeliveredException(Reason.TIMEOUT, late.getMessage() + HINT, late.mayBeHandled());
		}
		if (failure instanceof HandlerFailedException ex && NO_CONNECTION.contains(ex.failureType())) {
			return new HandlerFailedException(ex.member(), ex.handler(), ex.failureType(), ex.failureMessage() + HINT);
		}
		return failure;
	}

}
