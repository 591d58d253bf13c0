package io.clusterboot.spring.autoconfigure.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import com.example.billing.TenantTasks;
import com.example.billing.TenantTasks.Tenant;
import io.clusterboot.Cluster;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.RunReport;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterTasksAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests which runs of named tasks happen while their members are replaced. */
@Tag("slow")
class TaskDeploymentTests {

	private static final ConditionFactory AWAIT = await().atMost(Patience.LIMIT);

	private static final String NEVER = "0 0 0 29 2 *";

	private final Queue<String> runs = new ConcurrentLinkedQueue<>();

	private final Deque<ConfigurableApplicationContext> members = new ArrayDeque<>();

	private ConfigurableApplicationContext seed;

	private Instant due;

	@BeforeEach
	void startSeed() {
		this.seed = start((registrar) -> {
		});
	}

	@AfterEach
	void stopMembers() {
		this.members.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void theOnlyMemberMakesUpForRunsAfterARestartWithASlowConfigurer() {
		String cron = dailyIn(10);
		TenantTasks tasks = tasks(List.of(new Tenant("acme", cron)), cron);
		ConfigurableApplicationContext before = start(tasks);
		AWAIT.until(() -> jobs().size() == 2
				&& jobs().stream().allMatch((job) -> job.owner() != null && this.due.equals(job.nextRun())));
		before.close();
		start((registrar) -> {
			// the member has joined, and would take the jobs for removed
			AWAIT.until(() -> Instant.now().isAfter(this.due));
			tasks.configureTasks(registrar);
		});
		AWAIT.until(() -> this.runs.size() == 2);
		assertThat(this.runs).containsExactlyInAnyOrder("acme " + this.due, "export " + this.due);
	}

	@Test
	void aCronTaskMakesUpForNoRunFromTheTimeInWhichItWasCancelled() {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		start((registrar) -> kept[0] = registrar);
		CronTask task = new CronTask(() -> this.runs.add("run"), dailyIn(8));
		ScheduledTask first = ClusterTasks.onOneMember("invoices").schedule(kept[0], task);
		AWAIT.until(() -> jobs().stream().anyMatch((job) -> job.owner() != null && this.due.equals(job.nextRun())));
		first.cancel(false);
		AWAIT.until(() -> Instant.now().isAfter(this.due));
		ScheduledTask second = ClusterTasks.onOneMember("invoices").schedule(kept[0], task);
		AWAIT.until(() -> second.nextExecution() != null && second.nextExecution().isAfter(this.due));
		assertThat(this.runs).isEmpty();
	}

	@Test
	void aTaskThatOnlyOneMemberHasRunsThere() {
		start(tasks(List.of(new Tenant("acme", "* * * * * *")), NEVER));
		start(tasks(List.of(new Tenant("acme", "* * * * * *"), new Tenant("new", "* * * * * *")), NEVER));
		AWAIT.until(() -> this.runs.stream().filter((run) -> run.startsWith("new")).count() >= 3
				&& this.runs.stream().anyMatch((run) -> run.startsWith("acme")));
		assertThat(this.runs).doesNotHaveDuplicates();
	}

	@Test
	@Tag("long")
	void eachOfAThousandTasksRunsOnceIfTheOwnerStopsInTheMiddle() {
		String cron = dailyIn(20);
		TenantTasks tasks = tasks(IntStream.range(0, 999).mapToObj((i) -> new Tenant("t" + i, cron)).toList(), cron);
		ConfigurableApplicationContext first = start(tasks);
		AWAIT.until(() -> jobs().stream().filter((job) -> job.owner() != null).count() == 1000);
		start(tasks);
		AWAIT.pollInterval(Duration.ofMillis(5)).until(() -> !this.runs.isEmpty());
		first.close();
		AWAIT.untilAsserted(() -> assertThat(jobs()).hasSize(1000)
			.allMatch((job) -> job.runs().size() == 1 && job.runs().get(0).outcome() == RunReport.Outcome.SUCCEEDED));
		assertThat(this.runs).hasSize(1000).doesNotHaveDuplicates();
	}

	/** The time leaves a slow machine room to start and to replace a member. */
	private String dailyIn(int seconds) {
		this.due = Instant.now().plusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS);
		return DateTimeFormatter.ofPattern("s m H * * *").format(this.due.atZone(ZoneId.systemDefault()));
	}

	private TenantTasks tasks(List<Tenant> tenants, String storedCron) {
		return new TenantTasks(tenants, () -> storedCron,
				(work) -> this.runs.add(work + " " + JobRun.current().dueTime()));
	}

	private ConfigurableApplicationContext start(SchedulingConfigurer configurer) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.port=0").applyTo(context);
		if (this.seed != null) {
			TestPropertyValues.of("clusterboot.seed-nodes=" + this.seed.getBean(Cluster.class).self().address())
				.applyTo(context);
		}
		context.register(Application.class);
		context.registerBean(SchedulingConfigurer.class, () -> configurer);
		context.refresh();
		this.members.push(context);
		AWAIT.until(() -> context.getBean(Cluster.class).state().leader() != null);
		return context;
	}

	private List<JobStatus> jobs() {
		return this.seed.getBean(ClusterJobs.class).jobs();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
			TaskSchedulingAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterTasksAutoConfiguration.class })
	static class Application {

	}

}
