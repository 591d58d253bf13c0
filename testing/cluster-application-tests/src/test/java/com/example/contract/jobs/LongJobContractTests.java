package com.example.contract.jobs;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpoint;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for the jobs of a member whose only thread is in a long run. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class LongJobContractTests {

	@RegisterExtension
	final Members members = new Members();

	private final CompletableFuture<Void> end = new CompletableFuture<>();

	@AfterEach
	void endTheRun() {
		this.end.complete(null);
	}

	@Test
	void jobsMoveUnlessThatWouldDisturbOtherWork(CapturedOutput output) {
		List<String> onFirst = new CopyOnWriteArrayList<>();
		List<String> onSecond = new CopyOnWriteArrayList<>();
		ApplicationContext first = start(onFirst, "clusterboot.roles=worker");
		Cluster cluster = first.getBean(Cluster.class);
		ClusterEndpointWebExtension endpoint = new ClusterEndpointWebExtension(first.getBean(ClusterEndpoint.class));
		await().until(() -> onFirst.contains("archive"));
		// a member without jobs remembers the pause
		this.members.start((context) -> {
		});
		await().until(() -> endpoint.command("pause", "paused", null).getStatus() == 204);
		await().until(() -> endpoint.command("run", "manual", null).getStatus() == 204);
		await().until(() -> output.getAll()
			.contains("It waits, because no other member can run it. Raise spring.task.scheduling.pool.size"));
		start(onSecond);
		Members.await(() -> onSecond.containsAll(List.of("cron", "rate", "once", "delay")));
		await().during(Duration.ofSeconds(1))
			.untilAsserted(() -> assertThat(first.getBean(Ownership.class).owners().join())
				.filteredOn((key) -> key.owner().equals(cluster.self().address()))
				.map(OwnedKey::key)
				.containsExactlyInAnyOrder("archive", "importer", "manual", "paused", "role"));
		endTheRun();
		Members.await(() -> onFirst.containsAll(List.of("archived", "manual", "sibling")));
		assertThat(Collections.frequency(onFirst, "once") + Collections.frequency(onSecond, "once")).isOne();
		assertThat(output).containsOnlyOnce("no free thread. It moves").containsOnlyOnce("has a lifecycle bean");
	}

	private ApplicationContext start(List<String> journal, String... properties) {
		return this.members.start((context) -> {
			TestPropertyValues.of("management.endpoints.web.exposure.include=cluster").applyTo(context);
			context.registerBean(Jobs.class, () -> new Jobs(journal, this.end));
			context.registerBean(Importer.class, () -> new Importer(journal));
		}, properties);
	}

	@EnableScheduling
	@ImportAutoConfiguration(ClusterEndpointAutoConfiguration.class)
	record Jobs(List<String> journal, CompletableFuture<?> end) {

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

		@Scheduled(fixedDelay = 10)
		@OnOneMember("delay")
		void delay() {
			this.journal.add("delay");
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
		@OnOneMember(value = "role", role = "worker")
		void role() {
			this.journal.add("role");
		}

	}

	@OnOneMember("importer")
	record Importer(List<String> journal) implements SmartLifecycle {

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
			return Collections.frequency(this.journal, "start") > Collections.frequency(this.journal, "stop");
		}

	}

}
