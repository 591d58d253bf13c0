package com.example.auction;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the example of an entity that is always on in {@code docs/reference/entities.md}.
 */
@Tag("slow")
class FeedTests {

	@Test
	void eachFeedIsImportedWithoutACall() {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(ClusterEntitiesAutoConfiguration.class, DataSourceAutoConfiguration.class,
							JdbcTemplateAutoConfiguration.class, JdbcClientAutoConfiguration.class))
			.withUserConfiguration(Beans.class, FeedImporter.class)
			.run((context) -> await().untilAsserted(() -> assertThat(
					context.getBean(JdbcClient.class).sql("select imports from feed").query(Integer.class).list())
				.containsExactly(1, 1)));
	}

	static class Beans {

		@Bean
		EntityIds feeds(JdbcClient jdbc) {
			return () -> jdbc.sql("select id from feed").query(String.class).list();
		}

		@Bean
		InitializingBean schema(JdbcClient jdbc) {
			return () -> jdbc.sql("""
					create table feed (id varchar, imports int);
					insert into feed values ('books', 0), ('stamps', 0)
					""").update();
		}

	}

	@ClusterEntity(ids = "feeds")
	static class FeedImporter implements EntityLifecycle {

		private final JdbcClient jdbc;

		private EntityContext context;

		FeedImporter(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
		}

		@Scheduled(fixedDelay = 60_000)
		void importLots() {
			this.jdbc.sql("update feed set imports = imports + 1 where id = ?").param(this.context.id()).update();
		}

	}

}
