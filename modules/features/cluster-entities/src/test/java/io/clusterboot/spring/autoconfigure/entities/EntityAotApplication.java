package io.clusterboot.spring.autoconfigure.entities;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.example.contract.entities.EntityApplications.Counter;
import com.example.contract.entities.EntityApplications.Counting;
import com.example.contract.entities.EntityApplications.Database;
import com.example.contract.entities.EntityApplications.Journal;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThatException;

/** The application of {@link EntityAheadOfTimeTests}. */
@Configuration(proxyBeanMethods = false)
@Import({ Journal.class, Counting.class, Database.class, EntityAotApplication.Worker.class,
		EntityAotApplication.Partitions.class })
@ImportAutoConfiguration({ AopAutoConfiguration.class, SslAutoConfiguration.class, ClusterAutoConfiguration.class,
		ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
		ClusterEntitiesAutoConfiguration.class })
public class EntityAotApplication {

	public static void main(String[] arguments) {
		Journal journal;
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(EntityAotApplication.class)
			.web(WebApplicationType.NONE)
			.run("--clusterboot.host=127.0.0.1", "--clusterboot.port=0")) {
			journal = context.getBean(Journal.class);
			assertThatException().isThrownBy(() -> context.getBean(Counter.class).add(1))
				.withMessageContaining("no mailbox");
			context.getBean(ClusterEntities.class).get(Counter.class, "a").add(1);
			System.out.println(Worker.RUN.orTimeout(1, TimeUnit.MINUTES).join());
		}
		System.out.println(journal.lines);
	}

	@EnableScheduling
	@Configuration(proxyBeanMethods = false)
	static class Partitions {

		@Bean
		EntityIds partitions() {
			return EntityIds.range(1);
		}

	}

	@ClusterEntity(ids = "partitions")
	static class Worker {

		static final CompletableFuture<String> RUN = new CompletableFuture<>();

		@Scheduled(fixedDelay = 1000)
		@Transactional
		void run() {
			RUN.complete("Run in transaction: " + TransactionSynchronizationManager.isActualTransactionActive() + " on "
					+ Thread.currentThread().getName());
		}

	}

}
