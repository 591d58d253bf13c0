package com.example.work;

import java.util.List;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;

/** The outbox of {@code docs/guides/spread-work.md}. */
class Outbox {

	static final int PARTITIONS = 16;

	@Bean
	EntityIds partitions() {
		return EntityIds.range(PARTITIONS);
	}

	@ClusterEntity(ids = "partitions")
	static class OutboxPartition implements EntityLifecycle {

		private final JdbcClient jdbc;

		private final Broker broker;

		private EntityContext context;

		OutboxPartition(JdbcClient jdbc, Broker broker) {
			this.jdbc = jdbc;
			this.broker = broker;
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
		}

		@Scheduled(fixedDelay = 200)
		void publish() {
			List<Event> events = this.jdbc.sql("select * from outbox where mod(order_id, ?) = ? order by id limit 100")
				.params(PARTITIONS, Integer.parseInt(this.context.id()))
				.query(Event.class)
				.list();
			for (Event event : events) {
				this.broker.send(event, this.context.token());
				this.jdbc.sql("delete from outbox where id = ?").param(event.id()).update();
			}
		}

	}

	record Event(long id, long orderId) {
	}

	interface Broker {

		void send(Event event, long token);

	}

}
