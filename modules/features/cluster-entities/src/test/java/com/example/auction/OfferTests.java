package com.example.auction;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityDeadlines;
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
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the example of a deadline in {@code docs/reference/entities.md}. */
@Tag("slow")
class OfferTests {

	@Test
	void offerExpiresWithoutACall() {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(ClusterEntitiesAutoConfiguration.class, DataSourceAutoConfiguration.class,
							JdbcTemplateAutoConfiguration.class, JdbcClientAutoConfiguration.class))
			.withUserConfiguration(Beans.class, OpenOffer.class)
			.run((context) -> await().untilAsserted(() -> assertThat(
					context.getBean(JdbcClient.class).sql("select id from offer where open").query(String.class).list())
				.containsExactly("tomorrow")));
	}

	static class Beans {

		@Bean
		EntityDeadlines openOffers(JdbcClient jdbc) {
			return (time) -> jdbc.sql("select id from offer where open and expires <= ?")
				.param(time.atOffset(ZoneOffset.UTC))
				.query(String.class)
				.list();
		}

		@Bean
		InitializingBean schema(JdbcClient jdbc) {
			return () -> jdbc.sql("""
					create table offer (id varchar, expires timestamp with time zone, open boolean);
					insert into offer values ('now', current_timestamp, true), ('tomorrow', current_timestamp + 1, true)
					""").update();
		}

	}

	interface Offer {

		String terms();

	}

	@ClusterEntity(value = Offer.class, deadlines = "openOffers")
	static class OpenOffer implements Offer, EntityLifecycle {

		private final JdbcClient jdbc;

		OpenOffer(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		@Override
		public void activate(EntityContext context) {
			this.jdbc.sql("select expires from offer where id = ? and open")
				.param(context.id())
				.query(OffsetDateTime.class)
				.optional()
				.map((expires) -> Duration.between(OffsetDateTime.now(ZoneOffset.UTC), expires))
				.ifPresent((delay) -> context.schedule(delay, () -> expire(context.id())));
		}

		@Override
		@Transactional
		public void runTimer(Runnable task) {
			task.run();
		}

		@Override
		public String terms() {
			return "30 days net";
		}

		private void expire(String id) {
			this.jdbc.sql("update offer set open = false where id = ?").param(id).update();
		}

	}

}
