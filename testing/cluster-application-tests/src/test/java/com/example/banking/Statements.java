package com.example.banking;

import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The opening example of the page about jobs. */
@Component
class Statements {

	private final JdbcTemplate jdbc;

	Statements(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	@Scheduled(cron = "${statements.cron}", zone = "UTC")
	@OnOneMember("statements")
	void write() {
		String due = JobRun.current().dueTime().toString();
		this.jdbc.update("INSERT INTO statement (due, total) SELECT ?, SUM(balance) FROM account", due);
	}

}
