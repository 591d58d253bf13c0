package io.clusterboot.spring.autoconfigure.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.contract.entities.EntityApplications;
import io.clusterboot.Cluster;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityDeadlines;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.entities.EntityTimer;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problems;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for timers that end with their instance, and for deadlines that do not. */
@ExtendWith(OutputCaptureExtension.class)
class EntityDeadlineTests {

	private final Table table = new Table();

	@Test
	@Tag("slow")
	@Tag("patient")
	void firesOnceAfterItsInstanceWasIdle(CapturedOutput output) {
		local().run((context) -> {
			reservation(context, "a").holdFor(2400);
			await().until(() -> !this.table.expired.isEmpty() && statistics(context).entities() == 0);
			assertThat(this.table.expired).containsExactly("a");
			assertThat(statistics(context).timersDropped()).isPositive();
			assertThat(output).doesNotContain("Timers dropped", "Deadline has no timer");
		});
	}

	@Test
	void firesWithoutACallIfItHasPassedBeforeTheStart() {
		this.table.ends.put("a", Instant.EPOCH);
		this.table.ends.put("later", Instant.now().plusSeconds(3600));
		local().run((context) -> {
			awaitExpired("a");
			assertThat(statistics(context).activations()).isOne();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void firesAgainUntilItsTaskSucceeds() {
		this.table.failures.set(3);
		this.table.ends.put("a", Instant.now());
		local().run((context) -> awaitExpired("a"));
		assertThat(this.table.failures).hasValue(-1);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void firesIfAnotherProgramHasStoredItForAnActiveInstance(CapturedOutput output) {
		local().run((context) -> {
			reservation(context, "a").touch();
			this.table.ends.put("a", Instant.now());
			awaitExpired("a");
			assertThat(output).doesNotContain("Deadline has no timer");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void firesIfAnotherProgramHasMovedItBeforeTheTimer() {
		local().withPropertyValues("idle=1s").run((context) -> {
			reservation(context, "a").holdFor(3_600_000);
			this.table.ends.put("a", Instant.now());
			awaitExpired("a");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void backlogFitsThroughSmallLimits() {
		IntStream.range(0, Integer.getInteger("deadlines.backlog", 1000))
			.forEach((id) -> this.table.ends.put("id-" + id, Instant.EPOCH));
		int count = this.table.ends.size();
		assertThat(count).as("deadlines.backlog").isPositive();
		local().withPropertyValues("clusterboot.entities.queue-size=64KB", "clusterboot.entities.max-instances=100")
			.run((context) -> {
				await().atMost(Patience.LIMIT).until(this.table.ends::isEmpty);
				assertThat(this.table.expired).hasSize(count);
				assertThat(statistics(context).rejections()).isZero();
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void badIdsAreReportedAndDelayNoOthers(CapturedOutput output) {
		this.table.query = (time) -> Stream
			.concat(Stream.of(null, "x".repeat(256), "forgotten"), this.table.ends.keySet().stream())
			.toList();
		this.table.ends.put("a", Instant.now());
		local().run((context) -> {
			awaitExpired("a");
			await().untilAsserted(() -> assertThat(output).contains("Deadlines of Reservation cannot be read: The id",
					"Deadline has no timer: Reservation 'forgotten'"));
		});
	}

	@Test
	@Tag("slow")
	void queryThatHangsOrFailsIsAProblemUntilItWorks() {
		CompletableFuture<List<String>> answer = new CompletableFuture<>();
		this.table.query = (time) -> answer.join();
		member().withPropertyValues("clusterboot.entities.timeout=300ms").run((context) -> {
			Problems problems = NodeServices.of(context.getBean(Cluster.class)).problems();
			await().untilAsserted(
					() -> assertThat(problems.current().toString()).contains("UNREAD_DEADLINES", "more than 300 ms"));
			answer.completeExceptionally(new AssertionError("no such table"));
			await().untilAsserted(() -> assertThat(problems.current().toString()).contains("no such table"));
			this.table.query = (time) -> List.of();
			await().until(() -> problems.current().isEmpty());
		});
	}

	@Test
	@Tag("slow")
	void firesAtTheNextHostAfterAStop() {
		ApplicationContextRunner member = member().withPropertyValues("idle=2s");
		member.run((first) -> {
			member.withPropertyValues("clusterboot.seed-nodes=" + first.getBean(Cluster.class).self().address())
				.run((second) -> await().atMost(Duration.ofSeconds(30)).until(() -> {
					reservation(second, "id-" + System.nanoTime()).holdFor(2000);
					return statistics(second).entities() > 2;
				}));
			await().atMost(Duration.ofSeconds(30)).until(this.table.ends::isEmpty);
			assertThat(this.table.expired).hasSizeGreaterThan(2).doesNotHaveDuplicates();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void droppedTimerIsCountedAndLoggedUnlessItWasCancelled(CapturedOutput output) {
		EntityApplications.local(Unstored.class).run((context) -> {
			reservation(context, "cancelled").holdFor(60_000);
			reservation(context, "a").holdFor(60_000);
			await().until(() -> statistics(context).entities() == 0);
			assertThat(statistics(context).timersDropped()).isOne();
			await().untilAsserted(
					() -> assertThat(output).containsPattern("WARN.*Timers dropped: the instance of Reservation 'a'"));
		});
	}

	@Test
	void missingBeanFailsTheStart() {
		EntityApplications.local(Stored.class)
			.withBean("misspelt", Table.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("has the deadlines 'table'"));
	}

	@Test
	void beanThatItsEntityDoesNotNameFailsTheStart() {
		EntityApplications.local(Unstored.class)
			.withBean("table", Table.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("No entity names the EntityDeadlines bean 'table'", "deadlines = \"table\""));
	}

	@Test
	void beanMayBeNamedByAnAlias() {
		EntityApplications.local(Stored.class)
			.withBean("rows", Table.class)
			.withInitializer((context) -> context.getBeanFactory().registerAlias("rows", "table"))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void secondBeanForOneEntityFailsTheStart() {
		local().withBean("spare", EntityDeadlines.class, () -> (time) -> List.of())
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("EntityDeadlines bean 'spare'"));
	}

	private ApplicationContextRunner member() {
		return EntityApplications.member(Stored.class).withBean("table", Table.class, () -> this.table);
	}

	private ApplicationContextRunner local() {
		return member().withPropertyValues("clusterboot.enabled=false");
	}

	private void awaitExpired(String id) {
		await().untilAsserted(() -> assertThat(this.table.expired).containsExactly(id));
	}

	private static Reservation reservation(ApplicationContext context, String id) {
		return context.getBean(ClusterEntities.class).get(Reservation.class, id);
	}

	private static EntityStatistics statistics(ApplicationContext context) {
		return context.getBean(HostedEntities.class).statistics().get(0);
	}

	static class Table implements EntityDeadlines {

		final Map<String, Instant> ends = new ConcurrentHashMap<>();

		final Collection<String> expired = new ConcurrentLinkedQueue<>();

		final AtomicInteger failures = new AtomicInteger();

		volatile EntityDeadlines query = (time) -> this.ends.entrySet()
			.stream()
			.filter((row) -> row.getValue().isBefore(time))
			.map(Map.Entry::getKey)
			.toList();

		@Override
		public Collection<String> dueBy(Instant time) {
			return this.query.dueBy(time);
		}

		void expire(String id) {
			if (this.failures.getAndDecrement() > 0) {
				throw new IllegalStateException("the table is locked");
			}
			this.expired.add(id);
			this.ends.remove(id);
		}

	}

	interface Reservation {

		void holdFor(long millis);

		void touch();

	}

	@ClusterEntity(value = Reservation.class, idleTimeout = "${idle:300ms}", deadlines = "table")
	static class Stored implements Reservation, EntityLifecycle {

		private final Table table;

		private EntityContext context;

		private EntityTimer timer;

		Stored(Table table) {
			this.table = table;
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
			Instant end = this.table.ends.get(context.id());
			if (end != null) {
				this.timer = context.schedule(Duration.between(Instant.now(), end),
						() -> this.table.expire(context.id()));
			}
		}

		@Override
		public void holdFor(long millis) {
			this.table.ends.put(this.context.id(), Instant.now().plusMillis(millis));
			activate(this.context);
		}

		@Override
		public void touch() {
		}

		@Override
		public void passivate() {
			if (this.context.id().equals("cancelled")) {
				this.timer.cancel();
			}
		}

	}

	@ClusterEntity(value = Reservation.class, idleTimeout = "50ms")
	static class Unstored extends Stored {

		Unstored() {
			super(new Table());
		}

	}

}
