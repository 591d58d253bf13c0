package com.example.work;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.AfterCrash;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The cron job of {@code docs/guides/spread-work.md}. */
@EnableScheduling
class Billing {

	private final JdbcClient jdbc;

	private final ClusterEntities entities;

	Billing(JdbcClient jdbc, ClusterEntities entities) {
		this.jdbc = jdbc;
		this.entities = entities;
	}

	@Scheduled(cron = "${billing.cron:0 0 2 * * *}")
	@OnOneMember(value = "billing", afterCrash = AfterCrash.REPEAT)
	void billAllTenants() {
		Instant due = JobRun.current().dueTime();
		CompletableFuture<?>[] calls = this.jdbc.sql("select id from tenant")
			.query(String.class)
			.list()
			.stream()
			.map((id) -> this.entities.get(Tenant.class, id).billUpTo(due))
			.toArray(CompletableFuture[]::new);
		CompletableFuture.allOf(calls).join();
	}

	interface Tenant {

		CompletableFuture<Void> billUpTo(Instant time);

	}

	@ClusterEntity(Tenant.class)
	static class BilledTenant implements Tenant, EntityLifecycle {

		private final JdbcClient jdbc;

		private String id;

		BilledTenant(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
		}

		@Override
		public CompletableFuture<Void> billUpTo(Instant time) {
			this.jdbc.sql("update tenant set billed = ? where id = ?")
				.params(time.atOffset(ZoneOffset.UTC), this.id)
				.update();
			return CompletableFuture.completedFuture(null);
		}

	}

}
