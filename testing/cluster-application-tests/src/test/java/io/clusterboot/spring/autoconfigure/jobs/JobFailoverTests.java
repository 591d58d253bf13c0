package io.clusterboot.spring.autoconfigure.jobs;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import io.clusterboot.Cluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpoint;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension;
import io.clusterboot.spring.autoconfigure.ownership.GuardedApplication;
import io.clusterboot.spring.autoconfigure.ownership.Journal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for jobs whose owner is sick. */
@Tag("slow")
class JobFailoverTests {

	private final Deque<ConfigurableApplicationContext> members = new ArrayDeque<>();

	private final List<Run> runs = new CopyOnWriteArrayList<>();

	private final CountDownLatch blocking = new CountDownLatch(1);

	@AfterEach
	void stopMembers() {
		this.blocking.countDown();
		this.members.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void aJobThatFailsEverywhereTriesEachMemberAndThenStays() {
		ApplicationContext first = start();
		NodeAddress seed = first.getBean(Cluster.class).self().address();
		awaitFurtherRuns(4);
		start("clusterboot.seed-nodes=" + seed);
		ApplicationContext third = start("clusterboot.seed-nodes=" + seed);
		await().untilAsserted(
				() -> assertThat(third.getBean(ClusterEndpointWebExtension.class).command("move", "export", null))
					.satisfies((response) -> {
						assertThat(response.getStatus()).isEqualTo(200);
						assertThat(response.getBody().message())
							.contains("waits for the run of 'export' that began at 2", seed.toString());
					}));
		awaitFurtherRuns(1);
		assertThat(tenures()).as("while another job of the singleton runs").isOne();
		this.blocking.countDown();
		await().until(() -> tenures() >= 4);
		awaitFurtherRuns(6);
		List<Run> all = List.copyOf(this.runs);
		assertThat(tenures()).isEqualTo(4);
		assertThat(all.stream().map(Run::member).distinct()).hasSize(3);
		assertThat(all.stream().map(Run::due)).doesNotHaveDuplicates().isSorted();
		assertThat(
				first.getBean(ClusterEndpointWebExtension.class).command("move", "export", seed.toString()).getStatus())
			.isEqualTo(204);
	}

	private long tenures() {
		return this.runs.stream().map(Run::token).distinct().count();
	}

	private void awaitFurtherRuns(int count) {
		int before = this.runs.size();
		await().until(() -> this.runs.size() >= before + count);
	}

	private ApplicationContext start(String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.port=0", "spring.task.scheduling.pool.size=4")
			.and(properties)
			.applyTo(context);
		context.register(Journal.class, GuardedApplication.class, ClusterEndpointWebExtension.class);
		context.registerBean(Jobs.class, () -> new Jobs(context.getBean(Cluster.class), this.runs, this.blocking));
		context.registerBean(ClusterEndpoint.class, () -> new ClusterEndpoint(context.getBean(Cluster.class),
				context.getBean(Ownership.class), null, List.of()));
		this.members.push(context);
		context.refresh();
		return context;
	}

	record Run(NodeAddress member, long token, Instant due) {
	}

	record Jobs(Cluster cluster, List<Run> runs, CountDownLatch blocking) {

		@Scheduled(fixedRate = 100)
		@OnOneMember("billing")
		void bill() {
			this.runs.add(new Run(this.cluster.self().address(), JobRun.current().token(), JobRun.current().dueTime()));
			throw new IllegalStateException("The pool has no connection");
		}

		@Scheduled(fixedDelayString = "1h")
		@OnOneMember("billing")
		void remind() throws InterruptedException {
			this.blocking.await();
		}

		@Scheduled(fixedDelayString = "1h")
		@OnOneMember("export")
		void export() throws InterruptedException {
			this.blocking.await();
		}

	}

}
