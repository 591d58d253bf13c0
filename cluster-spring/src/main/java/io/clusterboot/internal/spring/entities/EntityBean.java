package io.clusterboot.internal.spring.entities;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.entities.TrackedEntity;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** One instance of an entity, and the innermost advice of its proxy. */
final class EntityBean implements EntityLifecycle, TrackedEntity, MethodInterceptor {

	static final String RETRY_REFUSED = "A retry after a rollback is refused, as the fields of the entity may have "
			+ "changed. Retry at the caller, or move the transaction and its retry to another bean";

	private static final boolean REACTOR = EntityClass.isPresent("reactor.core.publisher.Mono");

	/** Receives the calls, and may be a proxy. */
	final Object exposed;

	/** The object behind all proxies, which has the destroy methods. */
	private final Object target;

	private final EntityClass type;

	/** Lists the instance; null outside the test kit. */
	private final @Nullable ActiveEntities active;

	/** The fields at each place where this turn has entered a method or a transaction. */
	private final Map<Object, List<@Nullable Object>> attempts = new HashMap<>(2);

	private boolean advised;

	private boolean entered;

	private boolean rolledBack;

	private long rollbacksBeforeTurn;

	EntityBean(Object exposed, Object target, EntityClass type, @Nullable ActiveEntities active) {
		this.exposed = exposed;
		this.target = target;
		this.type = type;
		this.active = active;
	}

	@Override
	public void activate(EntityContext context) {
		if (this.active != null) {
			this.active.onActivate(this.target, context);
		}
		for (Object next = this.exposed; next instanceof Advised proxy; next = AopProxyUtils.getSingletonTarget(next)) {
			this.type.addIdToCacheKeys(proxy, context.id());
			if (!proxy.isFrozen() && AopProxyUtils.getSingletonTarget(proxy) == this.target) {
				proxy.addAdvice(this);
				this.advised = true;
			}
		}
		EntityTransactions transactions = this.type.transactions;
		if (transactions != null) {
			this.type.fields.forEach((field) -> transactions.onField(ReflectionUtils.getField(field, this.target)));
		}
		if (lifecycle() instanceof EntityLifecycle lifecycle) {
			run(() -> lifecycle.activate(context));
		}
		Assert.state(!this.rolledBack, "A transaction of activate has rolled back, which does not restore fields. "
				+ "If you expect that rollback, move the transaction to another bean");
		endTurn();
	}

	@Override
	public void runTimer(Runnable task) {
		run(this.type.wrapsTimers.obtain() ? () -> ((EntityLifecycle) lifecycle()).runTimer(task) : task);
	}

	private void run(Runnable work) {
		enter(false);
		try {
			work.run();
		}
		finally {
			leave();
		}
	}

	/** Starts a turn on the current thread. Only a call can be refused. */
	synchronized void enter(boolean call) {
		this.entered = !(call && this.advised);
		this.rollbacksBeforeTurn = this.type.unattributedRollbacks.get();
		this.type.current.set(this);
	}

	void leave() {
		this.type.current.remove();
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Assert.state(mayAttempt(invocation.getMethod()), RETRY_REFUSED);
		if (this.type.transactions == null) {
			return invocation.proceed();
		}
		this.type.transactions.join();
		return REACTOR ? new ReactiveRollback(this).watch(invocation.proceed()) : invocation.proceed();
	}

	/** After a rollback, code may run again only with the fields that it had before. */
	synchronized boolean mayAttempt(Object place) {
		this.entered = true;
		List<@Nullable Object> fields = this.type.snapshot(this.target);
		Object before = this.rolledBack ? this.attempts.putIfAbsent(place, fields) : this.attempts.put(place, fields);
		return !this.rolledBack || before == null || before.equals(fields);
	}

	synchronized void onRollback() {
		this.rolledBack |= this.entered;
	}

	@Override
	public synchronized boolean wasRefused() {
		return !this.entered;
	}

	@Override
	public synchronized boolean endTurn() {
		boolean suspect = this.entered && this.type.unattributedRollbacks.get() != this.rollbacksBeforeTurn;
		this.entered = false;
		this.attempts.clear();
		return !this.rolledBack && !suspect;
	}

	@Override
	public void passivate() {
		if ((this.active == null || !this.active.hasCrashed()) && lifecycle() instanceof EntityLifecycle lifecycle) {
			lifecycle.passivate();
		}
	}

	void destroy(String beanName, ConfigurableBeanFactory beans) {
		beans.destroyBean(beanName, this.target);
		if (this.active != null) {
			this.active.onDestroyed(this.target);
		}
	}

	/** A proxy may implement only the interface of the callers. */
	private Object lifecycle() {
		return (this.exposed instanceof EntityLifecycle) ? this.exposed : this.target;
	}

}
