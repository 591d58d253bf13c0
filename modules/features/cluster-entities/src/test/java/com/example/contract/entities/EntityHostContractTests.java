package com.example.contract.entities;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.contract.Members;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** What becomes of calls and timers when members join and stop, or an entity is idle. */
@ExtendWith(OutputCaptureExtension.class)
class EntityHostContractTests {

	@RegisterExtension
	final Members members = new Members();

	@Test
	@Tag("slow")
	void callsOfANewMemberKeepTheirOrderWhileItFindsTheirHost() {
		ApplicationContext first = this.members.start(OpenCounter.class);
		IntStream.range(0, 20).forEach((id) -> counter(first, "id-" + id).draw().join());
		ApplicationContext second = this.members.start(OpenCounter.class);
		for (int id = 0; id < 20; id++) {
			Counter counter = counter(second, "id-" + id);
			assertThat(Stream.generate(counter::draw).limit(50).toList()).map(CompletableFuture::join).isSorted();
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void timerOfAnIdleEntityIsNotDroppedInSilence(CapturedOutput output) {
		counter(this.members.start(OpenCounter.class, "clusterboot.enabled=false", "idle=50ms"), "idle").closeLater();
		Members.await(() -> output.getAll().contains("Timers dropped: the instance of Counter 'idle'"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void timerOfAHostThatStopsIsNotDroppedInSilence(CapturedOutput output) {
		counter(this.members.start(OpenCounter.class), "moved").closeLater();
		this.members.close();
		Members.await(() -> output.getAll().contains("Timers dropped: the instance of Counter 'moved'"));
	}

	private static Counter counter(ApplicationContext member, String id) {
		return member.getBean(ClusterEntities.class).get(Counter.class, id);
	}

	interface Counter {

		CompletableFuture<Long> draw();

		void closeLater();

	}

	@ClusterEntity(value = Counter.class, idleTimeout = "${idle:10m}")
	static class OpenCounter implements Counter, EntityLifecycle {

		/** It outlasts a move. */
		private static final AtomicLong TICKETS = new AtomicLong();

		private EntityContext context;

		@Override
		public void activate(EntityContext context) {
			this.context = context;
		}

		@Override
		public CompletableFuture<Long> draw() {
			return CompletableFuture.completedFuture(TICKETS.incrementAndGet());
		}

		@Override
		public void closeLater() {
			this.context.schedule(Duration.ofHours(1), TICKETS::incrementAndGet);
		}

	}

}
