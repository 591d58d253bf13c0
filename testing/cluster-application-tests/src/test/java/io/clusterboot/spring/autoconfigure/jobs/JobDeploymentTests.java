package io.clusterboot.spring.autoconfigure.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.clusterboot.Cluster;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.RunReport;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests which runs happen while the members that have a job are replaced.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class JobDeploymentTests {

	private static final ConditionFactory AWAIT = await().atMost(Duration.ofSeconds(60));

	private static final String NEVER = "0 0 0 29 2 *";

	private final Queue<String> runs = new ConcurrentLinkedQueue<>();

	private final Deque<ConfigurableApplicationContext> members = new ArrayDeque<>();

	private ConfigurableApplicationContext seed;

	private Instant due;

	@BeforeEach
	void startSeed() {
		this.seed = start(0, "-");
	}

	@AfterEach
	void stopMembers() {
		this.members.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void theOnlyMemberWithAJobMakesUpForARunAfterItsRestart() {
		String cron = dailyAndSoon();
		ConfigurableApplicationContext before = start(1, cron);
		awaitOwner(before);
		before.close();
		AWAIT.until(() -> Instant.now().isAfter(this.due));
		start(1, cron);
		AWAIT.untilAsserted(() -> assertThat(this.runs).containsExactly("invoices " + this.due));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void aJobThatWasRemovedOrDisabledMakesUpForNoRun(int beansInBetween, CapturedOutput output) {
		String cron = dailyAndSoon();
		ConfigurableApplicationContext before = start(1, cron);
		awaitOwner(before);
		ConfigurableApplicationContext between = start(beansInBetween, "-");
		AWAIT.until(() -> !jobs(between).jobs().isEmpty());
		before.close();
		AWAIT.until(() -> output.getAll().contains("No member has the jobs of 'invoices' any longer")
				&& Instant.now().isAfter(this.due));
		ConfigurableApplicationContext restored = start(1, cron);
		awaitOwner(restored);
		AWAIT.untilAsserted(() -> assertThat(job(restored).nextRun()).isEqualTo(this.due.plus(Duration.ofDays(1))));
		assertThat(this.runs).isEmpty();
	}

	@Test
	void aMemberWithADisabledScheduleLeavesTheJobToTheOthers() {
		start(1, "-");
		start(1, "* * * * * *");
		AWAIT.until(() -> this.runs.size() >= 2);
	}

	@Test
	void theHistoryAndAPauseSurviveTheReplacementOfTheirMember() {
		ConfigurableApplicationContext first = start(1, NEVER);
		awaitOwner(first);
		execute(JobCommand.RUN);
		execute(JobCommand.PAUSE);
		AWAIT.until(() -> !this.runs.isEmpty());
		first.close();
		ConfigurableApplicationContext second = start(1, "* * * * * *");
		awaitOwner(second);
		AWAIT.untilAsserted(() -> assertThat(job(second).runs()).extracting(RunReport::outcome)
			.containsExactly(RunReport.Outcome.SKIPPED, RunReport.Outcome.SUCCEEDED));
		assertThat(this.runs).hasSize(1);
		execute(JobCommand.RESUME);
		AWAIT.until(() -> this.runs.size() > 1);
	}

	@Test
	void eachOfAThousandBeansRunsOnceIfTheOwnerStopsInTheMiddle() {
		String cron = dailyAndSoon();
		ConfigurableApplicationContext first = start(1000, cron);
		AWAIT.until(() -> jobs(first).jobs().get(0).owner() != null);
		start(1000, cron);
		AWAIT.pollInterval(Duration.ofMillis(5)).until(() -> !this.runs.isEmpty());
		first.close();
		AWAIT.untilAsserted(() -> assertThat(jobs(this.seed).jobs()).hasSize(1000)
			.allMatch((job) -> job.runs().size() == 1 && job.runs().get(0).outcome() == RunReport.Outcome.SUCCEEDED));
		assertThat(this.runs).hasSize(1000).doesNotHaveDuplicates();
	}

	/** The time leaves a slow machine room to start and to replace a member. */
	private String dailyAndSoon() {
		this.due = Instant.now().plusSeconds(10).truncatedTo(ChronoUnit.SECONDS);
		return DateTimeFormatter.ofPattern("s m H * * *").format(this.due.atOffset(ZoneOffset.UTC));
	}

	private ConfigurableApplicationContext start(int beans, String cron) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.port=0", "cron=" + cron).applyTo(context);
		if (this.seed != null) {
			TestPropertyValues.of("clusterboot.seed-nodes=" + this.seed.getBean(Cluster.class).self().address())
				.applyTo(context);
		}
		context.register(Application.class);
		for (int i = 0; i < beans; i++) {
			context.registerBean("tenant" + i, Invoices.class, () -> new Invoices(this.runs));
		}
		context.refresh();
		this.members.push(context);
		AWAIT.until(() -> context.getBean(Cluster.class).state().leader() != null);
		return context;
	}

	private void awaitOwner(ConfigurableApplicationContext member) {
		AWAIT.until(() -> jobs(this.seed).job("invoices")
			.filter((job) -> member.getBean(Cluster.class).self().address().equals(job.owner()))
			.isPresent());
	}

	private void execute(JobCommand command) {
		assertThat(jobs(this.seed).execute(command, "invoices")).succeedsWithin(Duration.ofSeconds(30));
	}

	private static JobStatus job(ConfigurableApplicationContext member) {
		return jobs(member).job("invoices").orElseThrow();
	}

	private static ClusterJobs jobs(ConfigurableApplicationContext member) {
		return member.getBean(ClusterJobs.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
			TaskSchedulingAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class })
	static class Application {

	}

	record Invoices(Queue<String> runs) {

		@Scheduled(cron = "${cron}", zone = "UTC")
		@OnOneMember("invoices")
		void send() {
			this.runs.add(JobRun.current().job() + " " + JobRun.current().dueTime());
		}

	}

}
