package io.clusterboot.internal.spring.entities;

import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** What the instances of one class share. */
final class EntityClass {

	final SingletonSupplier<Boolean> wrapsTimers = SingletonSupplier.of(this::checkTimers);

	private final Notices notices;

	final Class<?> type;

	final boolean isScheduled;

	final boolean mirrorsDatabase;

	/** Null without spring-tx. */
	final @Nullable Rollbacks rollbacks;

	private final String beanName;

	private final ConfigurableListableBeanFactory beans;

	EntityClass(EntityDefinition definition, ConfigurableListableBeanFactory beans, Notices notices,
			@Nullable Rollbacks rollbacks) {
		this.notices = notices;
		this.type = definition.beanClass();
		this.isScheduled = !ScheduledMethod.methodsOf(this.type).isEmpty();
		this.beanName = definition.beanName();
		this.beans = beans;
		this.mirrorsDatabase = definition.annotation().mirrorsDatabase();
		this.rollbacks = rollbacks;
	}

	EntityBean create(@Nullable ActiveEntities active) {
		return EntityGuard.create(this.beanName, this.beans, this, active);
	}

	static boolean isPresent(String name) {
		return ClassUtils.isPresent(name, EntityClass.class.getClassLoader());
	}

	/** Without an override, timers skip the interceptors, such as access checks. */
	private boolean checkTimers() {
		boolean wraps = ClassUtils.getMethod(this.type, "runTimer", Runnable.class)
			.getDeclaringClass() != EntityLifecycle.class;
		if (!wraps && MailboxBypasses.annotationsOf(this.type)
			.anyMatch((annotation) -> annotation.getType().getSimpleName().equals("Transactional"))) {
			Loggers.ENTITIES.warn(
					"Timers run without a transaction: @Transactional of {} does not apply to their tasks. Override EntityLifecycle.runTimer, with @Transactional if they need one",
					this.type.getName());
		}
		return wraps;
	}

	void warnOfRollback(String transaction) {
		this.notices.warnOnce("entities.rollback", this.beanName, "A rollback has discarded an entity: "
				+ this.type.getName() + " was running during the rollback of " + transaction
				+ ". Unsaved fields are lost. If its fields do not mirror the database, set mirrorsDatabase = false in @ClusterEntity");
	}

	void warnOfWriteAfterRollback() {
		this.notices
			.warnOnce("entities.write-after-rollback", this.beanName, "An entity writes after its own rollback: "
					+ this.type.getName()
					+ " begins another transaction in the same call, with fields that were not restored. Retry on the method of the entity or at the caller, or change fields after the commit");
	}

}
