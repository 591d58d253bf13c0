package io.clusterboot.system;

import java.nio.file.Path;

import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** A job of a {@link Replica} that needs a connection of the pool. */
@ConditionalOnProperty("replica.stocktaking")
class Stocktaking {

	static final String JOB = "stocktaking";

	private final JdbcTemplate jdbc;

	private final Journal journal;

	Stocktaking(JdbcTemplate jdbc, @Value("${replica.journal}") String journal) {
		this.jdbc = jdbc;
		this.journal = new Journal(Path.of(journal));
	}

	/** Records only the runs that succeed. */
	@Scheduled(fixedDelay = 1000)
	@OnOneMember(JOB)
	void count() {
		this.jdbc.execute("SELECT 1");
		JobRun run = JobRun.current();
		this.journal.begin(JOB, run.token(), run.dueTime());
	}

}
