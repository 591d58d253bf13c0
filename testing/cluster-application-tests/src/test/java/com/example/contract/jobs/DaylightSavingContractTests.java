package com.example.contract.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

import com.example.contract.Members;
import com.example.invoices.ManualScheduler;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** A nightly job runs once, also in a night that skips or repeats its time of day. */
@Tag("slow")
@Tag("patient")
class DaylightSavingContractTests {

	@RegisterExtension
	final Members members = new Members();

	@ParameterizedTest(name = "{0}")
	@CsvSource(textBlock = """
			winter, 2030-01-10T01:00:00Z, 2030-01-11T01:00:00Z
			spring, 2030-03-31T01:00:00Z, 2030-04-01T00:00:00Z
			autumn, 2030-10-27T00:00:00Z, 2030-10-28T01:00:00Z
			""")
	void eachNightHasOneRun(String season, Instant tonight, Instant tomorrow) {
		AtomicReference<Instant> now = new AtomicReference<>(tonight.minus(Duration.ofHours(3)));
		InstantSource time = now::get;
		ManualScheduler scheduler = new ManualScheduler(time.withZone(ZoneOffset.UTC), (failure) -> {
			throw failure;
		});
		Backup backup = this.members.start((context) -> {
			context.registerBean("taskScheduler", TaskScheduler.class, () -> scheduler);
			context.register(Backup.class);
		}).getBean(Backup.class);
		for (Instant due : List.of(tonight, tomorrow)) {
			Members.await(() -> scheduler.hasTaskAt(due));
			now.set(due);
			Members.await(() -> {
				scheduler.runDueTasks();
				return backup.runs.contains(due);
			});
		}
		assertThat(backup.runs).as(season).containsExactly(tonight, tomorrow);
	}

	@EnableScheduling
	static class Backup {

		final List<Instant> runs = new CopyOnWriteArrayList<>();

		@OnOneMember("backup")
		@Scheduled(cron = "0 0 2 * * *", zone = "Europe/Vienna")
		void run() {
			this.runs.add(JobRun.current().dueTime());
		}

	}

}
