package io.clusterboot.internal.spring.entities;

import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.util.Assert;

/** Reports the rollback of the reactive transaction around a method of an instance. */
final class ReactiveRollback {

	private ReactiveRollback() {
	}

	/**
	 * A reactive retry only subscribes again, which skips the advice inside the
	 * transaction.
	 */
	static void refuseRetries(EntityBean instance, EntityTransactions own, Advised proxy) {
		MethodInterceptor guard = (call) -> {
			Object result = call.proceed();
			AtomicBoolean subscribed = new AtomicBoolean();
			return (result instanceof Mono<?> mono) ? Mono.defer(() -> {
				if (subscribed.getAndSet(true)) {
					own.checkOtherThreads();
					Assert.state(!instance.isDirty(),
							"A reactive call is not retried after a rollback, as it would see the changed fields. Retry at the caller");
				}
				return mono;
			}) : result;
		};
		for (Advisor advisor : proxy.getAdvisors()) {
			if (advisor.getAdvice() instanceof TransactionInterceptor) {
				proxy.addAdvice(proxy.indexOf(advisor), guard);
			}
		}
	}

	static @Nullable Object watch(EntityTransactions own, @Nullable Object result) {
		return (result instanceof Mono<?> mono) ? Mono.deferContextual((context) -> {
			own.join(ReactiveTransactions.of(context.getOrDefault(TransactionContext.class, null)));
			return mono;
		}) : result;
	}

}
