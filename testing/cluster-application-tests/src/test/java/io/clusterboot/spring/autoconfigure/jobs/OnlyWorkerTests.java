package io.clusterboot.spring.autoconfigure.jobs;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.Voter;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the restart of the only member with a job, which is also the leader.
 */
@Tag("slow")
class OnlyWorkerTests {

	private static final ConditionFactory AWAIT = await().atMost(Duration.ofSeconds(60));

	private final List<Integer> ports = Stream.generate(TestSocketUtils::findAvailableTcpPort)
		.distinct()
		.limit(3)
		.sorted()
		.toList();

	private final Queue<String> runs = new ConcurrentLinkedQueue<>();

	private final Deque<ConfigurableApplicationContext> members = new ArrayDeque<>();

	@AfterEach
	void stopMembers() {
		this.members.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void theLastRunAndThePauseSurvive() {
		ConfigurableApplicationContext worker = start(0);
		ConfigurableApplicationContext other = start(1);
		start(2);
		AWAIT.until(() -> Stream.of(worker, other)
			.allMatch((member) -> member.getBean(Cluster.class)
				.state()
				.group()
				.voters()
				.stream()
				.filter((voter) -> voter.state() == Voter.State.VOTES_HERE)
				.count() == 3));
		AWAIT.until(() -> !this.runs.isEmpty());
		assertThat(worker.getBean(Cluster.class).state().leader()).isEqualTo(worker.getBean(Cluster.class).self());
		assertThat(worker.getBean(ClusterJobs.class).execute(JobCommand.PAUSE, "import"))
			.succeedsWithin(Duration.ofSeconds(30));
		JobStatus before = job(worker);
		worker.close();

		ConfigurableApplicationContext restarted = start(0);
		AWAIT.until(() -> restarted.getBean(Cluster.class).self().address().equals(job(restarted).owner()));
		// a run that an operator asks for comes after the plan of the new owner
		assertThat(restarted.getBean(ClusterJobs.class).execute(JobCommand.RUN, "import"))
			.succeedsWithin(Duration.ofSeconds(30));
		AWAIT.untilAsserted(() -> assertThat(job(restarted).runs().get(0).manual()).isTrue());
		assertThat(job(restarted).paused()).isTrue();
		assertThat(job(restarted).runs()).hasSize(2);
		AWAIT.untilAsserted(() -> assertThat(job(restarted).nextRun()).isEqualTo(before.nextRun()));
	}

	private ConfigurableApplicationContext start(int number) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("clusterboot.port=" + this.ports.get(number),
					"clusterboot.seed-nodes="
							+ this.ports.stream().map((port) -> "127.0.0.1:" + port).collect(Collectors.joining(",")))
			.applyTo(context);
		context.register(JobDeploymentTests.Application.class);
		if (number == 0) {
			context.registerBean(Importer.class, () -> new Importer(this.runs));
		}
		context.refresh();
		this.members.push(context);
		return context;
	}

	private static JobStatus job(ConfigurableApplicationContext member) {
		return member.getBean(ClusterJobs.class).job("import").orElseThrow();
	}

	record Importer(Queue<String> runs) {

		@Scheduled(fixedRateString = "24h")
		@OnOneMember("import")
		void run() {
			this.runs.add(JobRun.current().toString());
		}

	}

}
