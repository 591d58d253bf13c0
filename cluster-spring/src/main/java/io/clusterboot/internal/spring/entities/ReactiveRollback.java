package io.clusterboot.internal.spring.entities;

import java.util.concurrent.atomic.AtomicBoolean;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/** Reports the rollback of the reactive transaction around a method of an instance. */
record ReactiveRollback(EntityBean instance) implements TransactionSynchronization {

	/**
	 * A reactive retry only subscribes again, which skips the advice inside the
	 * transaction.
	 */
	void refuseRetries(Advised proxy) {
		MethodInterceptor guard = (call) -> {
			Object result = call.proceed();
			AtomicBoolean subscribed = new AtomicBoolean();
			return (result instanceof Mono<?> mono) ? Mono.defer(() -> {
				Assert.state(!subscribed.getAndSet(true) || this.instance.isSound(),
						"A reactive call is not retried after a rollback, as it would see the changed fields. Retry at the caller");
				return mono;
			}) : result;
		};
		for (Advisor advisor : proxy.getAdvisors()) {
			if (advisor.getAdvice() instanceof TransactionInterceptor) {
				proxy.addAdvice(proxy.indexOf(advisor), guard);
			}
		}
	}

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
