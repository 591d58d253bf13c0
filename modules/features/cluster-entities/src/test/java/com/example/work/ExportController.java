package com.example.work;

import java.util.UUID;

import io.clusterboot.entities.EntityIds;
import io.clusterboot.spring.ClusterEntities;

import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Starts the task of {@code docs/guides/run-a-long-task.md}, and reports on it. */
@RestController
class ExportController {

	private final JdbcClient jdbc;

	private final ClusterEntities entities;

	ExportController(JdbcClient jdbc, ClusterEntities entities) {
		this.jdbc = jdbc;
		this.entities = entities;
	}

	@PostMapping("/exports")
	String start() {
		String id = UUID.randomUUID().toString();
		this.jdbc.sql("insert into export (id, total) select ?, count(*) from orders").param(id).update();
		this.entities.refresh(RunningExport.class);
		return id;
	}

	@GetMapping("/exports/{id}")
	ResponseEntity<Progress> progress(@PathVariable String id) {
		return ResponseEntity.of(this.jdbc.sql("select written, total, finished from export where id = ?")
			.param(id)
			.query(Progress.class)
			.optional());
	}

	@Bean
	EntityIds openExports() {
		return () -> this.jdbc.sql("select id from export where not finished").query(String.class).list();
	}

	record Progress(long written, long total, boolean finished) {
	}

}
