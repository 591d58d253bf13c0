package com.example.housekeeping;

import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.spring.OnEachMember;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Work that belongs on each replica, in {@code docs/reference/replica-report.md}. */
@Component
class VisitCounter {

	private final AtomicLong visits = new AtomicLong();

	private final JdbcClient jdbc;

	VisitCounter(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	void count() {
		this.visits.incrementAndGet();
	}

	@OnEachMember
	@Scheduled(cron = "0 * * * * *")
	void flush() {
		this.jdbc.sql("update site set visits = visits + ?").param(this.visits.getAndSet(0)).update();
	}

}
