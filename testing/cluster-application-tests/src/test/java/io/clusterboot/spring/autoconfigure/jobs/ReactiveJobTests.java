package io.clusterboot.spring.autoconfigure.jobs;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ownership.GuardedApplication;
import io.clusterboot.spring.autoconfigure.ownership.Journal;
import io.clusterboot.spring.autoconfigure.ownership.Releases;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for jobs with {@link OnOneMember} that return a publisher.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReactiveJobTests {

	@Test
	void aRunLastsUntilItsPublisherCompletes() {
		GuardedApplication.runner(Pending.class, Releases.class)
			.withPropertyValues("spring.task.scheduling.pool.size=2")
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				Pending job = context.getBean(Pending.class);
				journal.awaitEntries("subscribed");
				journal.awaitMore(GuardedApplication.OWNED);
				CompletableFuture<Void> paused = CompletableFuture.runAsync(context::pause);
				await().during(Duration.ofMillis(200)).until(() -> journal.count("released pending") == 0);
				assertThat(paused).isNotDone();
				job.end.tryEmitEmpty().orThrow();
				journal.awaitEntries("released pending");
				assertThat(paused).succeedsWithin(Patience.LIMIT);
				assertThat(journal.count("cancelled")).isZero();
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aCancelledScheduleKeepsItsKeyUntilItsPublisherCompletes() {
		GuardedApplication.runner(Pending.class, Releases.class)
			.withPropertyValues("spring.task.scheduling.pool.size=2")
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				journal.awaitEntries("subscribed");
				context.getBean(ScheduledTaskHolder.class)
					.getScheduledTasks()
					.stream()
					.filter((task) -> task.toString().endsWith("Pending.work"))
					.forEach(ScheduledTask::cancel);
				GuardedApplication.assertIdle(context, "released pending");
				context.getBean(Pending.class).end.tryEmitEmpty().orThrow();
				journal.awaitEntries("released pending");
				assertThat(journal.count("cancelled")).isZero();
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void runsDoNotOverlapAndKnowTheirJobRun() {
		GuardedApplication.runner(Delayed.class).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			journal.awaitMore("same run");
			assertThat(journal.entries()).doesNotContain("overlap", "other run");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aFailureIsLoggedAndTheScheduleContinues(CapturedOutput output) {
		GuardedApplication.runner(Failing.class)
			.run((context) -> GuardedApplication.journal(context).awaitMore("failed"));
		assertThat(output).contains("java.io.IOException: The disk is full");
	}

	@Test
	@Tag("slow")
	void aShutdownCancelsARunAtItsTimeoutAndNamesTheJob(CapturedOutput output) {
		GuardedApplication.runner(Pending.class)
			.withPropertyValues("clusterboot.leave-timeout=300ms", "clusterboot.shutdown-work-timeout=300ms")
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				journal.awaitEntries("subscribed");
				context.close();
				journal.awaitEntries("cancelled");
			});
		assertThat(output).containsPattern("Interrupting job 'pending.*clusterboot.shutdown-work-timeout has passed");
	}

	static class Pending {

		private final Sinks.Empty<Void> end = Sinks.empty();

		private final Journal journal;

		Pending(Journal journal) {
			this.journal = journal;
		}

		@Scheduled(fixedDelay = 10)
		@OnOneMember("pending")
		Mono<Void> work() {
			return this.end.asMono()
				.doOnSubscribe((subscription) -> this.journal.add("subscribed"))
				.doOnCancel(() -> this.journal.add("cancelled"));
		}

	}

	record Delayed(Journal journal) {

		@Scheduled(fixedRate = 1)
		@OnOneMember("delayed")
		Flux<Long> work() {
			if (this.journal.count("began") > this.journal.count("ended")) {
				this.journal.add("overlap");
			}
			this.journal.add("began");
			JobRun inThread = JobRun.current();
			return Mono.delay(Duration.ofMillis(20)).flatMapMany((tick) -> Flux.deferContextual((context) -> {
				this.journal.add(inThread.equals(context.get(JobRun.class)) ? "same run" : "other run");
				this.journal.add("ended");
				return Flux.just(tick, tick);
			}));
		}

	}

	record Failing(Journal journal) {

		@Scheduled(fixedDelay = 50)
		@OnOneMember("failing")
		Mono<Void> work() {
			this.journal.add("failed");
			return Mono.error(new IOException("The disk is full"));
		}

	}

}
