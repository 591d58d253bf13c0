package io.clusterboot.spring.autoconfigure.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.OnOneMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.Scheduled;

import static io.clusterboot.spring.autoconfigure.ownership.GuardedApplication.journal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for the jobs of a member whose only thread is in a long run. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class JobWithoutThreadTests {

	@Test
	void jobsMoveUnlessThatWouldDisturbOtherWork(CapturedOutput output) {
		CompletableFuture<Void> end = new CompletableFuture<>();
		ApplicationContextRunner runner = GuardedApplication.runner(Jobs.class, Importer.class)
			.withBean(CompletableFuture.class, () -> end);
		runner.withPropertyValues(GuardedApplication.WITH_ROLE).run((first) -> {
			ClusterJobs jobs = first.getBean(ClusterJobs.class);
			Cluster cluster = first.getBean(Cluster.class);
			try {
				journal(first).awaitEntries("archive");
				await().ignoreExceptions().until(() -> jobs.execute(JobCommand.PAUSE, "paused").get() == null);
				await().ignoreExceptions().until(() -> jobs.execute(JobCommand.RUN, "manual").get() == null);
				await().until(() -> output.getAll()
					.contains("It waits, because no other member can run it. Raise spring.task.scheduling.pool.size"));
				runner.withPropertyValues("clusterboot.seed-nodes=" + cluster.self().address()).run((second) -> {
					journal(second).awaitEntries("cron", "rate", "once", GuardedApplication.OWNED);
					await().during(Duration.ofSeconds(1))
						.untilAsserted(() -> assertThat(first.getBean(Ownership.class).owners().join())
							.filteredOn((key) -> key.owner().equals(cluster.self().address()))
							.map(OwnedKey::key)
							.containsExactlyInAnyOrder("archive", "importer", "manual", "paused", "role"));
					end.complete(null);
					journal(first).awaitEntries("archived", "manual", "sibling");
					assertThat(journal(first).count("once") + journal(second).count("once")).isOne();
					assertThat(output).containsOnlyOnce("no free thread. It moves")
						.containsOnlyOnce("has a lifecycle bean");
				});
			}
			finally {
				end.complete(null);
			}
		});
	}

	record Jobs(Journal journal, CompletableFuture<?> end) {

		@Scheduled(initialDelay = 0)
		@OnOneMember("archive")
		void archive() throws Exception {
			this.journal.add("archive");
			this.end.get();
			this.journal.add("archived");
		}

		@Scheduled(fixedDelay = 100)
		@OnOneMember("archive")
		void sibling() {
			this.journal.add("sibling");
		}

		@Scheduled(cron = "* * * * * *")
		@OnOneMember("cron")
		void cron() {
			this.journal.add("cron");
		}

		@Scheduled(fixedRate = 100)
		@OnOneMember("rate")
		void rate() {
			this.journal.add("rate");
		}

		@Scheduled(initialDelay = 5000)
		@OnOneMember("once")
		void once() {
			this.journal.add("once");
		}

		@Scheduled(cron = "0 0 0 29 2 *")
		@OnOneMember("manual")
		void manual() {
			this.journal.add("manual");
		}

		@Scheduled(fixedDelay = 100)
		@OnOneMember("paused")
		void paused() {
			this.journal.add("paused");
		}

		@Scheduled(fixedDelay = 100)
		@OnOneMember(value = "role", role = GuardedApplication.ROLE)
		void role() {
			this.journal.add("role");
		}

	}

	@OnOneMember("importer")
	record Importer(Journal journal) implements SmartLifecycle {

		@Scheduled(fixedDelay = 100)
		void poll() {
			this.journal.add("poll");
		}

		@Override
		public void start() {
			this.journal.add("start");
		}

		@Override
		public void stop() {
			this.journal.add("stop");
		}

		@Override
		public boolean isRunning() {
			return this.journal.count("start") > this.journal.count("stop");
		}

	}

}
