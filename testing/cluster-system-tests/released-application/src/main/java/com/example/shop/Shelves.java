package com.example.shop;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

/** Twelve entities that are always on. */
@Configuration(proxyBeanMethods = false)
class Shelves {

	@Bean
	EntityIds shelfIds() {
		return EntityIds.range(12);
	}

	/** Has several schedules, as members announce only up to one run a minute of each. */
	@ClusterEntity(ids = "shelfIds", mirrorsDatabase = false)
	static class Shelf implements EntityLifecycle {

		private final Work work;

		private long id;

		Shelf(Work work) {
			this.work = work;
		}

		@Override
		public void activate(EntityContext context) {
			this.id = Long.parseLong(context.id());
		}

		@Scheduled(cron = "0 * * * * *")
		void dust() throws IOException {
			ran(0);
		}

		@Scheduled(cron = "20 * * * * *")
		void sort() throws IOException {
			ran(20);
		}

		@Scheduled(cron = "40 * * * * *")
		void refill() throws IOException {
			ran(40);
		}

		private void ran(int second) throws IOException {
			Instant due = Instant.now().minusSeconds(second).truncatedTo(ChronoUnit.MINUTES).plusSeconds(second);
			this.work.append("SHELF", due, this.id);
		}

	}

}
