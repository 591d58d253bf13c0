package io.clusterboot.spring.autoconfigure.diagnostics;

import java.util.Map;

import io.clusterboot.InvalidSettingException;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * {@link ApplicationContextInitializer} that fails the start for a property that has been
 * removed, whose value would otherwise be ignored. It is no auto-configuration, as some
 * properties also apply with {@code clusterboot.enabled=false}.
 */
final class RemovedPropertiesCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	/** What to do, for each property. */
	private static final Map<String, String> REMEDIES = Map.of("clusterboot.shutdown-timeout",
			"Set clusterboot.leave-timeout for the steps of leaving the cluster, "
					+ "and clusterboot.shutdown-work-timeout for running work",
			"clusterboot.events.strict-content",
			"Delete it, because an event that would arrive changed is always refused",
			"clusterboot.transactions.callbacks-discard-entities",
			"Delete it, and set mirrorsDatabase = false in the @ClusterEntity of each entity that a rollback must not discard",
			"clusterboot.transactions.reactor-hook",
			"Delete it. If it was true, set spring.reactor.context-propagation=auto",
			"clusterboot.locks.check-open-locks",
			"Delete it, and repeat a transaction that rolls back because its thread has lost a lock",
			"clusterboot.save-entities-early",
			"Delete it, and let an entity save in its call what a task at the shutdown needs",
			"clusterboot.shutdown-task-wait",
			"Delete it. A plain pool gets 5 s, so run longer tasks on a ThreadPoolTaskExecutor");

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		// The sources of @PropertySource exist only then
		context.addBeanFactoryPostProcessor((beans) -> check(Binder.get(context.getEnvironment())));
	}

	private static void check(Binder binder) {
		REMEDIES.forEach((property, remedy) -> {
			if (binder.bind(property, String.class).isBound()) {
				throw new InvalidSettingException(property, "has been removed. " + remedy);
			}
		});
	}

}
