package com.example.invoices;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import com.example.invoices.Replicas.Night;
import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.internal.stores.jdbc.PostgresServer;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock.InterceptMode;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the guide "Leaving ShedLock", and that none of its steps can be left out. Skipped
 * if PostgreSQL is not installed.
 */
@Tag("slow")
class LeavingShedLockTests {

	private static final HikariDataSource database = new HikariDataSource();

	private static PostgresServer server;

	@AutoClose
	private final Replicas replicas = new Replicas(database);

	@BeforeAll
	static void startDatabase() throws IOException, InterruptedException {
		server = PostgresServer.start().orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
		database.setJdbcUrl(server.url());
		database.setUsername("postgres");
	}

	@AfterAll
	static void stopDatabase() throws IOException, InterruptedException {
		database.close();
		if (server != null) {
			server.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	@Tag("long")
	void noRunHappensTwiceInTheUpdatesAndTheirRollbacks(InterceptMode mode) throws InterruptedException {
		this.replicas.start(Release.ORIGINAL, mode);
		for (Release release : List.of(Release.STEP_1, Release.STEP_2, Release.STEP_3, Release.STEP_2, Release.STEP_1,
				Release.ORIGINAL, Release.STEP_1, Release.STEP_2, Release.STEP_3)) {
			this.replicas.updateTo(release);
		}
		this.replicas.dropTable();
		this.replicas.passNights();
		assertThat(this.replicas.failures()).isEmpty();
		assertThat(this.replicas.nights()).filteredOn((night) -> night.runs() > 1).isEmpty();
		assertThat(this.replicas.nights()).filteredOn((night) -> night.runs() == 0)
			.as("runs that the check of step 2 has left out")
			.extracting(Night::delay)
			.containsOnly(Replicas.VERY_LATE);
	}

	@ParameterizedTest
	@CsvSource({ "ORIGINAL, WITHOUT_THE_PROVIDER, PT0S", "ORIGINAL, STEP_2, PT1M",
			"STEP_1, STEP_2_WITHOUT_THE_CHECK, PT30M", "STEP_1, STEP_3, PT0S" })
	void aShortcutRunsTheJobTwice(Release from, Release to, Duration delay) throws InterruptedException {
		this.replicas.start(from, InterceptMode.PROXY_METHOD);
		this.replicas.replaceOldest(to);
		this.replicas.passNights();
		assertThat(this.replicas.nights()).contains(new Night(List.of(from, from, to), delay, 2));
	}

	@Test
	void runsAreLostIfStepThreeDropsTheTable() throws InterruptedException {
		this.replicas.start(Release.STEP_2, InterceptMode.PROXY_METHOD);
		this.replicas.dropTable();
		this.replicas.passNights();
		assertThat(this.replicas.nights()).extracting(Night::runs).containsOnly(0);
		assertThat(this.replicas.failures()).isNotEmpty().hasOnlyElementsOfType(LockException.class);
	}

}
