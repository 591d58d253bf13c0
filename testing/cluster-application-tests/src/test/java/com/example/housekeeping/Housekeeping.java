package com.example.housekeeping;

import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The first example of {@code docs/reference/replica-report.md}. */
@Configuration
@EnableScheduling
class Housekeeping {

	private final JdbcClient jdbc;

	Housekeeping(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Scheduled(cron = "0 0 2 1 * *")
	void chargeFees() {
		this.jdbc.sql("update account set balance = balance - 5").update();
	}

}
