package io.clusterboot.spring.autoconfigure.entities;

import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.EntityApplications.Counter;
import io.clusterboot.spring.autoconfigure.entities.EntityApplications.Counting;
import io.clusterboot.spring.autoconfigure.entities.EntityApplications.Database;
import io.clusterboot.spring.autoconfigure.entities.EntityApplications.Journal;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThatException;

/** The application of {@link EntityAheadOfTimeTests}. */
@Configuration(proxyBeanMethods = false)
@Import({ Journal.class, Counting.class, Database.class })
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
		}
		System.out.println(journal.lines);
	}

}
