package io.clusterboot.internal.spring.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.spring.OnOneMember;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SchedulerMetaData;

import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;

/** Finds the schedulers of Quartz that each replica starts without clustering. */
public final class QuartzCheck implements ReplicaCheck {

	@Override
	public List<LocalItem> find(Inspection application) {
		return application.has("org.quartz.Scheduler") ? Quartz.find(application) : List.of();
	}

	/** Separate, as Quartz is optional. */
	private static final class Quartz {

		static List<LocalItem> find(Inspection application) {
			List<LocalItem> items = new ArrayList<>();
			for (String name : application.namesOf("org.quartz.Scheduler")) {
				if (application.beans().containsSingleton(name) && firesOnEachReplica(name, application)) {
					items.add(new LocalItem("quartz:" + name,
							"Quartz is not clustered, so each member fires the triggers that it has.",
							remedyFor(name, application)));
				}
			}
			return items;
		}

		private static boolean firesOnEachReplica(String name, Inspection application) {
			try {
				Scheduler scheduler = application.beans().getBean(name, Scheduler.class);
				SchedulerMetaData state = scheduler.getMetaData();
				// A mock has no state
				if (state == null || state.isJobStoreClustered() || state.isSchedulerRemote()) {
					return false;
				}
				// A strict report precedes the start of the scheduler
				boolean starts = !(state.isInStandbyMode() || state.isShutdown()) || startsItself(name, application);
				// Spring Boot also creates a scheduler that nothing uses
				return starts && application.beans().findAnnotationOnBean(name, OnOneMember.class, false) == null
						&& (state.isJobStoreSupportsPersistence() || !scheduler.getTriggerGroupNames().isEmpty());
			}
			catch (SchedulerException ex) {
				throw new IllegalStateException("Cannot read the scheduler '" + name + "'", ex);
			}
		}

		private static boolean startsItself(String name, Inspection application) {
			return application.beans().isFactoryBean(name)
					&& application.beans().getSingleton(name) instanceof SchedulerFactoryBean factory
					&& factory.isAutoStartup();
		}

		/** The properties of Spring Boot reach only the scheduler that it declares. */
		private static String remedyFor(String name, Inspection application) {
			boolean ofBoot = application.beans().containsBeanDefinition(name)
					&& application.beans().getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
					&& Stream.ofNullable(definition.getResolvedFactoryMethod())
						.anyMatch((method) -> Inspection.isOfSpring(method.getDeclaringClass()));
			String prefix = (ofBoot ? "spring.quartz.properties." : "") + "org.quartz.";
			return "Create the tables of Quartz once, with its script, which drops those that exist. "
					+ (ofBoot ? "Set `spring.quartz.job-store-type=jdbc`, `"
							: "Give the scheduler a data source and the Quartz properties `")
					+ prefix + "jobStore.isClustered=true` and `" + prefix
					+ "scheduler.instanceId=AUTO`. On PostgreSQL, also set `" + prefix
					+ "jobStore.driverDelegateClass=org.quartz.impl.jdbcjobstore.PostgreSQLDelegate`. "
					+ "Triggers then outlast a start, so let each start replace them"
					+ (ofBoot ? ", with `spring.quartz.overwrite-existing-jobs=true`" : "")
					+ ". Do not cluster jobs that work on what each member has in memory or in local files";
		}

	}

}
