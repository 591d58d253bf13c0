package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.entities.TrackedEntity;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** One instance of an entity, and the innermost advice of its proxy. */
final class EntityBean implements EntityLifecycle, TrackedEntity, MethodInterceptor {

	private static final boolean REACTOR = EntityClass.isPresent("reactor.core.publisher.Mono");

	/** Receives the calls, and may be a proxy. */
	final Object exposed;

	/** The object behind all proxies, which has the destroy methods. */
	private final Object target;

	private final EntityClass type;

	/** Lists the instance; null outside the test kit. */
	private final @Nullable ActiveEntities active;

	/** The objects on which retries have run. They end with this instance. */
	private final List<EntityBean> substitutes = new ArrayList<>();

	/** Null until the activation has ended. */
	private volatile @Nullable EntityContext context;

	/** Whether the proxy calls {@link #invoke}. */
	private boolean advised;

	/** Whether the current turn may have reached the code of the entity. */
	private volatile boolean entered;

	private volatile boolean rolledBack;

	/** Null without spring-tx. */
	private final @Nullable EntityTransactions transactions;

	EntityBean(Object exposed, Object target, EntityClass type, @Nullable ActiveEntities active) {
		this.exposed = exposed;
		this.target = target;
		this.type = type;
		this.active = active;
		this.transactions = (type.rollbacks != null) ? new EntityTransactions(this, type, type.rollbacks) : null;
	}

	@Override
	public void activate(EntityContext context) {
		if (this.active != null) {
			this.active.onActivate(this.target, context);
		}
		for (Object next = this.exposed; next instanceof Advised proxy; next = AopProxyUtils.getSingletonTarget(next)) {
			if (!proxy.isFrozen() && AopProxyUtils.getSingletonTarget(proxy) == this.target) {
				proxy.addAdvice(this);
				this.advised = true;
				if (REACTOR && this.transactions != null) {
					ReactiveRollback.refuseRetries(this, this.transactions, proxy);
				}
			}
		}
		if (this.transactions != null) {
			this.transactions.observeManagersOf(this.target);
		}
		if (lifecycle() instanceof EntityLifecycle lifecycle) {
			run(() -> lifecycle.activate(context));
		}
		Assert.state(!(this.rolledBack && this.advised && this.exposed instanceof EntityLifecycle),
				"The transaction around activate has rolled back, which does not restore fields");
		this.rolledBack = false;
		this.context = context;
	}

	@Override
	public void runTimer(Runnable task) {
		run(this.type.wrapsTimers.obtain() ? () -> ((EntityLifecycle) lifecycle()).runTimer(task) : task);
	}

	private void run(Runnable work) {
		enter(false, false);
		try {
			work.run();
		}
		finally {
			leave();
		}
	}

	/** Starts a turn on the current thread. Only a call can be refused. */
	void enter(boolean call, boolean asynchronous) {
		this.entered = !(call && this.advised);
		if (this.transactions != null) {
			this.transactions.enter(asynchronous);
		}
	}

	void leave() {
		if (this.transactions != null) {
			this.transactions.leave();
		}
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		this.entered = true;
		EntityTransactions transactions = this.transactions;
		if (transactions == null) {
			return invocation.proceed();
		}
		transactions.onInvocation();
		Method method = invocation.getMethod();
		Assert.state(!this.rolledBack || !ClassUtils.hasMethod(EntityLifecycle.class, method),
				() -> method.getName() + " is not retried after a rollback, as it would see the changed fields");
		Object result = isDirty() ? retry(invocation) : invocation.proceed();
		if (this.context == null) {
			// an activation may catch a rollback, as of an insert that finds its row
			this.rolledBack = false;
		}
		return REACTOR ? ReactiveRollback.watch(transactions, result) : result;
	}

	/** An interceptor repeats a call after a rollback, so it gets newly loaded fields. */
	private @Nullable Object retry(MethodInvocation invocation) throws Throwable {
		EntityBean substitute = this.type.create(null);
		this.substitutes.add(substitute);
		if (substitute.lifecycle() instanceof EntityLifecycle lifecycle) {
			lifecycle.activate(Objects.requireNonNull(this.context));
		}
		return AopUtils.invokeJoinpointUsingReflection(substitute.target, invocation.getMethod(),
				invocation.getArguments());
	}

	/** Whether the fields may contain a change that has rolled back. */
	boolean isDirty() {
		return this.rolledBack && isActive();
	}

	boolean isActive() {
		return this.context != null;
	}

	boolean continuesAfterRollback() {
		return isDirty() && this.substitutes.isEmpty();
	}

	void onRollback() {
		if (this.entered && this.type.mirrorsDatabase) {
			this.rolledBack = true;
		}
	}

	@Override
	public boolean wasRefused() {
		return !this.entered;
	}

	@Override
	public boolean hasPassivation() {
		return this.target instanceof EntityLifecycle && ClassUtils.getMethod(this.target.getClass(), "passivate")
			.getDeclaringClass() != EntityLifecycle.class;
	}

	@Override
	public boolean isSound() {
		if (this.transactions != null) {
			this.transactions.endTurn();
		}
		return !this.rolledBack;
	}

	@Override
	public void passivate() {
		if ((this.active == null || !this.active.hasCrashed()) && lifecycle() instanceof EntityLifecycle lifecycle) {
			lifecycle.passivate();
		}
	}

	void destroy(String beanName, ConfigurableBeanFactory beans) {
		this.substitutes.forEach((substitute) -> substitute.destroy(beanName, beans));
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
