package io.clusterboot.internal.spring.ownership;

import org.springframework.core.Ordered;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * {@link SchedulingConfigurer} that lets only one member run the scheduled methods with
 * {@link io.clusterboot.spring.OnOneMember @OnOneMember}. Runs last, as an application
 * may set a scheduler of its own.
 */
public final class SingletonSchedulingConfigurer implements SchedulingConfigurer, Ordered {

	private final Singletons singletons;

	public SingletonSchedulingConfigurer(Singletons singletons) {
		this.singletons = singletons;
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	@Override
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		TaskScheduler scheduler = registrar.getScheduler();
		if (scheduler != null) {
			registrar.setTaskScheduler(new OwnedTaskScheduler(scheduler, this.singletons));
		}
	}

}
