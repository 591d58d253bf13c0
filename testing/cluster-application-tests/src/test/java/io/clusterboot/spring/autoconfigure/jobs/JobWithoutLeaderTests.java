package io.clusterboot.spring.autoconfigure.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.Cluster;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.Voter.State;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the nightly job of a single replica that loses its witness overnight. Both cases
 * run at the same time, as each of them waits for leases.
 */
@Tag("slow")
class JobWithoutLeaderTests {

	private static final Instant FIRST_NIGHT = Instant.parse("2026-12-21T02:00:00Z");

	private static final Instant SECOND_NIGHT = FIRST_NIGHT.plus(Duration.ofDays(1));

	@Test
	@Tag("long")
	void theMissedRunIsMadeUpForUnlessTheWitnessHasVotedForAnotherGroup() {
		try (Replica alone = new Replica(); Replica replaced = new Replica()) {
			List<Replica> both = List.of(alone, replaced);
			await(() -> both.stream().allMatch((replica) -> replica.plans(FIRST_NIGHT)));
			both.forEach((replica) -> replica.witness().state = State.SILENT);
			await(() -> both.stream().allMatch((replica) -> replica.job().owner() == null));
			both.forEach((replica) -> replica.context.getBean(SetClock.class).now = FIRST_NIGHT.plusSeconds(3600));
			replaced.witness().state = State.VOTES_ELSEWHERE;
			Awaitility.await()
				.during(Duration.ofSeconds(1))
				.atMost(Duration.ofMinutes(1))
				.until(() -> replaced.context.getBean(Cluster.class)
					.state()
					.group()
					.witness() == State.VOTES_ELSEWHERE);
			both.forEach((replica) -> replica.witness().state = State.VOTES_HERE);
			await(() -> both.stream().allMatch((replica) -> replica.plans(SECOND_NIGHT)));
			assertThat(alone.runs()).containsExactly(FIRST_NIGHT);
			assertThat(replaced.runs()).isEmpty();
		}
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
	}

	private static final class Replica implements AutoCloseable {

		private final ConfigurableApplicationContext context = SpringApplication.run(Application.class,
				"--spring.main.web-application-type=none", "--clusterboot.port=0", "--clusterboot.quorum.mode=witness");

		private Witness witness() {
			return this.context.getBean(Witness.class);
		}

		private JobStatus job() {
			return this.context.getBean(ClusterJobs.class).job("nightly").orElseThrow();
		}

		private boolean plans(Instant nextRun) {
			JobStatus job = job();
			return job.state() == JobStatus.State.IDLE && nextRun.equals(job.nextRun());
		}

		private List<Instant> runs() {
			return this.context.getBean(Application.class).runs;
		}

		@Override
		public void close() {
			this.context.close();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		private final List<Instant> runs = new CopyOnWriteArrayList<>();

		@Scheduled(cron = "0 0 2 * * *", zone = "UTC")
		@OnOneMember("nightly")
		void run() {
			this.runs.add(JobRun.current().dueTime());
		}

		@Bean
		Witness witness() {
			return new Witness();
		}

		@Bean
		SetClock setClock() {
			return new SetClock();
		}

		@Bean
		ThreadPoolTaskScheduler taskScheduler(SetClock clock) {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			scheduler.setClock(clock);
			return scheduler;
		}

	}

	static final class Witness implements LeaseStore {

		private volatile State state = State.VOTES_HERE;

		@Override
		public OptionalLong acquire(String name, NodeId owner, Duration validity) {
			return switch (this.state) {
				case VOTES_HERE -> OptionalLong.of(1);
				case VOTES_ELSEWHERE -> OptionalLong.empty();
				default -> throw new IllegalStateException("The database is away");
			};
		}

		@Override
		public void release(String name, long token) {
			// the test decides on the vote
		}

	}

	static final class SetClock extends Clock {

		private volatile Instant now = FIRST_NIGHT.minusSeconds(3600);

		@Override
		public Instant instant() {
			return this.now;
		}

		@Override
		public ZoneId getZone() {
			return ZoneOffset.UTC;
		}

		@Override
		public Clock withZone(ZoneId zone) {
			throw new UnsupportedOperationException();
		}

	}

}
