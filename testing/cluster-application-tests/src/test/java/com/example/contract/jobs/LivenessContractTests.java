package com.example.contract.jobs;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

import com.example.contract.Members;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.spring.OnOneMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The only replica is not restarted for a long statement, even if its witness was away
 * meanwhile. No other member can have taken the work over.
 */
@Tag("slow")
class LivenessContractTests {

	@RegisterExtension
	final Members members = new Members();

	@Test
	void aRunThatOutlastsAnOutageOfTheWitnessKeepsTheOnlyMemberAlive() {
		ApplicationContext member = this.members.start((context) -> context.register(Report.class, Witness.class),
				"clusterboot.quorum.mode=witness", "clusterboot.watchdog.grace-period=1ms");
		Report report = member.getBean(Report.class);
		try {
			Members.await(() -> report.running);
			member.getBean(Witness.class).away = true;
			Members.await(() -> report.interrupted);
			member.getBean(Witness.class).away = false;
			await().during(Duration.ofSeconds(3))
				.untilAsserted(() -> assertThat(report.liveness).containsExactly(LivenessState.CORRECT));
		}
		finally {
			report.statement.complete(null);
		}
	}

	@EnableScheduling
	@ImportAutoConfiguration(ApplicationAvailabilityAutoConfiguration.class)
	static class Report {

		volatile boolean running;

		volatile boolean interrupted;

		final CompletableFuture<Void> statement = new CompletableFuture<>();

		final List<LivenessState> liveness = new CopyOnWriteArrayList<>();

		/** Ignores interrupts, like a JDBC driver. */
		@OnOneMember("write")
		@Scheduled(fixedDelay = 100)
		void write() throws ExecutionException {
			this.running = true;
			try {
				this.statement.get();
			}
			catch (InterruptedException ex) {
				this.interrupted = true;
				this.statement.join();
			}
		}

		@EventListener
		void on(AvailabilityChangeEvent<LivenessState> event) {
			this.liveness.add(event.getState());
		}

	}

	/** Serves a single node. */
	static class Witness implements LeaseStore {

		private final AtomicLong token = new AtomicLong(1);

		volatile boolean away;

		@Override
		public OptionalLong acquire(String name, NodeId owner, Duration validity) {
			if (this.away) {
				this.token.incrementAndGet();
				throw new IllegalStateException("The database does not answer");
			}
			return OptionalLong.of(this.token.get());
		}

		@Override
		public void release(String name, long token) {
			this.token.compareAndSet(token, token + 1);
		}

	}

}
