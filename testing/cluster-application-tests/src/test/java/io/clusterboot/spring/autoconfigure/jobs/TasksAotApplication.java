package io.clusterboot.spring.autoconfigure.jobs;

import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterTasksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.GuardedApplication;
import io.clusterboot.spring.autoconfigure.ownership.Journal;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;

/** An application whose only jobs are tasks, for ahead-of-time processing. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@ImportAutoConfiguration({ SslAutoConfiguration.class, TaskSchedulingAutoConfiguration.class,
		ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
		ClusterOwnershipAutoConfiguration.class, ClusterTasksAutoConfiguration.class })
public class TasksAotApplication {

	public static void main(String[] args) {
		try (ConfigurableApplicationContext context = SpringApplication.run(TasksAotApplication.class,
				"--spring.main.web-application-type=none", "--spring.cloud.bootstrap.enabled=false",
				"--clusterboot.port=0")) {
			Journal journal = context.getBean(Journal.class);
			journal.awaitMore("owned");
			System.out.println("ran " + journal.entries());
		}
	}

	@Bean
	Journal journal() {
		return new Journal();
	}

	@Bean
	SchedulingConfigurer tasks(Journal journal) {
		Runnable work = () -> journal.add(JobRun.current().job());
		return (registrar) -> {
			ClusterTasks.onOneMember("owned").schedule(registrar, new CronTask(work, "* * * * * *"));
			ClusterTasks.onOneMember("elsewhere")
				.role(GuardedApplication.ROLE)
				.schedule(registrar, new CronTask(work, "* * * * * *"));
		};
	}

}
