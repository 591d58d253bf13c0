package com.example.contract.start;

import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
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
import org.springframework.scheduling.annotation.Scheduled;

/** An application whose jobs no definition reveals, for ahead-of-time processing. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@ImportAutoConfiguration({ SslAutoConfiguration.class, TaskSchedulingAutoConfiguration.class,
		ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
		ClusterOwnershipAutoConfiguration.class })
public class HiddenJobsAotApplication {

	public static void main(String[] args) {
		try (ConfigurableApplicationContext context = SpringApplication.run(HiddenJobsAotApplication.class,
				"--spring.main.web-application-type=none", "--spring.cloud.bootstrap.enabled=false",
				"--clusterboot.port=0", "--logging.level.com.example=info")) {
			Journal journal = context.getBean(Journal.class);
			journal.awaitMore("owned");
			System.out.println("The member ran " + journal.entries());
		}
	}

	@Bean
	Journal journal() {
		return new Journal();
	}

	@Bean
	Object jobs(Journal journal) {
		return new Jobs(journal);
	}

	record Jobs(Journal journal) {

		@Scheduled(fixedDelay = 10)
		@OnOneMember("owned")
		void owned() {
			this.journal.add("owned");
		}

		@Scheduled(fixedDelay = 10)
		@OnOneMember(value = "elsewhere", role = GuardedApplication.ROLE)
		void elsewhere() {
			this.journal.add("elsewhere");
		}

	}

}
