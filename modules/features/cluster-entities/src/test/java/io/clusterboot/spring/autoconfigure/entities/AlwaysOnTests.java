package io.clusterboot.spring.autoconfigure.entities;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import com.example.contract.entities.EntityApplications;
import com.example.contract.entities.EntityApplications.Database;
import io.clusterboot.Cluster;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problems;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.OnEachMember;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/** Tests for entities that are always on. */
@ExtendWith(OutputCaptureExtension.class)
class AlwaysOnTests {

	private final Plant plant = new Plant();

	@Test
	void listedIdsRunWithoutACallUntilTheyLeaveTheList(CapturedOutput output) {
		this.plant.ids.addAll(List.of("a", "b"));
		local(Worker.class).run((context) -> {
			await().until(() -> this.plant.runsOf("a") > 2 && this.plant.runsOf("b") > 2);
			await().untilAsserted(() -> assertThat(output).contains("this member now has 2 ids of type Worker"));
			this.plant.ids.add("c");
			this.plant.ids.remove("a");
			context.getBean(ClusterEntities.class).refresh(Worker.class);
			await().until(() -> this.plant.open.keySet().equals(Set.of("b", "c")));
			assertThat(this.plant.lines).containsExactlyInAnyOrder("activate a", "activate b", "activate c",
					"passivate a");
		});
		assertThat(this.plant.open).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void springDoesNotScheduleAnInstanceAndItsProxyApplies() {
		this.plant.ids.add("a");
		List<Boolean> inTransaction = new CopyOnWriteArrayList<>();
		this.plant.onRun = (id) -> inTransaction.add(TransactionSynchronizationManager.isActualTransactionActive());
		member(Worker.class, Scheduling.class, Database.class).run((context) -> {
			await().until(() -> this.plant.runsOf("a") > 2);
			assertThat(inTransaction).containsOnly(true);
			assertThat(context.getBeansOfType(ScheduledTaskHolder.class).values()).isNotEmpty()
				.allMatch((holder) -> holder.getScheduledTasks().isEmpty());
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void listedIdIsNeitherIdleNorEvictedButAnUnlistedOneIs() {
		this.plant.ids.add("listed");
		local(Called.class).withPropertyValues("clusterboot.entities.max-instances=2").run((context) -> {
			await().until(() -> this.plant.runsOf("listed") > 0);
			List.of("listed", "first", "second").forEach((id) -> device(context, id).check(true));
			await().until(() -> this.plant.lines.contains("passivate second"));
			assertThat(this.plant.lines).contains("passivate first").doesNotContain("passivate listed");
			assertThat(this.plant.runs).containsOnlyKeys("listed");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void activeInstanceStartsItsSchedulesWhenItIsListed() {
		local(Called.class).withPropertyValues("idle=1h").run((context) -> {
			device(context, "a").check(true);
			this.plant.ids.add("a");
			context.getBean(ClusterEntities.class).refresh(Device.class);
			await().until(() -> this.plant.runsOf("a") > 0);
			assertThat(this.plant.lines).containsExactly("activate a");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void refreshInATransactionFollowsItsCommit() {
		local(Worker.class, Database.class).run((context) -> {
			await().until(() -> this.plant.queries.get() == 1);
			new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
				.executeWithoutResult((status) -> {
					context.getBean(ClusterEntities.class).refresh(Worker.class);
					await().during(Duration.ofMillis(300)).until(() -> this.plant.queries.get() == 1);
					this.plant.ids.add("a");
				});
			await().until(() -> this.plant.open.containsKey("a"));
		});
	}

	@Test
	void refreshRefusesAClassWithoutIds() {
		local(Worker.class).run((context) -> assertThatIllegalArgumentException()
			.isThrownBy(() -> context.getBean(ClusterEntities.class).refresh(EntityApplications.Counting.class))
			.withMessageContaining("'ids'"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void failedQueryKeepsTheLastListAndIsAProblem() {
		this.plant.ids.add("a");
		member(Worker.class).withPropertyValues("interval=100ms").run((context) -> {
			await().until(() -> this.plant.open.containsKey("a"));
			this.plant.query = () -> {
				throw new IllegalStateException("no such table");
			};
			await().untilAsserted(() -> assertThat(problems(context).current().toString()).contains("UNREAD_IDS",
					"no such table", "keeps its last list"));
			int runs = this.plant.runsOf("a");
			await().until(() -> this.plant.runsOf("a") > runs);
			this.plant.query = () -> List.of("a");
			await().until(() -> problems(context).current().isEmpty());
			assertThat(this.plant.lines).containsExactly("activate a");
		});
	}

	@Test
	@Tag("slow")
	void failedQueryIsRepeatedLongBeforeItsInterval() {
		this.plant.query = () -> {
			this.plant.query = () -> List.of("a");
			throw new IllegalStateException("the database starts");
		};
		local(Worker.class)
			.run((context) -> await().atMost(Duration.ofSeconds(30)).until(() -> this.plant.runsOf("a") > 0));
	}

	@Test
	void taskFailsAfterTheContextHasClosed() {
		this.plant.ids.add("a");
		List<EntityContext> ended = new ArrayList<>();
		local(Worker.class)
			.run((context) -> ended.add(await().until(() -> this.plant.open.get("a"), Objects::nonNull)));
		assertThat(ended.get(0).submit(() -> this.plant.lines.add("ran"))).isCompletedExceptionally();
	}

	@Test
	void refusesWhatCouldNotTakeEffect() {
		Map.of(Unreachable.class, "neither an interface nor 'ids'", Misspelt.class, "has the ids 'idz'", Locked.class,
				"has @SchedulerLock", Unlisted.class, "has an idsInterval, but no 'ids'", Everywhere.class,
				"has @OnEachMember", EntityApplications.Counting.class, "No entity names the EntityIds bean 'ids'")
			.forEach((type, problem) -> local(type)
				.run((context) -> assertThat(context).getFailure().hasStackTraceContaining(problem)));
		local(Worker.class).withPropertyValues("interval=10")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("has the idsInterval '10'"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void runsWithLazyInitialization() {
		this.plant.ids.add("a");
		member(Worker.class, Scheduling.class)
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> await().until(() -> this.plant.runsOf("a") > 0));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void badIdStopsNoOther(CapturedOutput output) {
		this.plant.query = () -> Arrays.asList(null, "", "x".repeat(256), "a", "a");
		local(Worker.class).run((context) -> {
			await().until(() -> this.plant.runsOf("a") > 0);
			await().untilAsserted(() -> assertThat(output).contains("Ids of Worker cannot be read: The id"));
			assertThat(this.plant.lines).containsExactly("activate a");
		});
	}

	@Test
	void rangeBeyondTheRoomOfAMemberFailsTheStart() {
		ranged(3).withPropertyValues("clusterboot.enabled=false", "clusterboot.entities.max-instances=2")
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("clusterboot.entities.max-instances")
				.hasStackTraceContaining("Set it to at least 3"));
		ranged(3).withPropertyValues("clusterboot.enabled=false", "clusterboot.entities.max-instances=3")
			.run((context) -> await().until(() -> this.plant.open.size() == 3));
	}

	@Test
	void listBeyondTheRoomOfAMemberIsRefused(CapturedOutput output) {
		this.plant.ids.addAll(List.of("a", "b", "c"));
		local(Worker.class).withPropertyValues("clusterboot.entities.max-instances=2").run((context) -> {
			await().untilAsserted(
					() -> assertThat(output).contains("would have 3 ids", "Raise clusterboot.entities.max-instances"));
			assertThat(this.plant.lines).isEmpty();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void failingIdShowsUntilItsRunSucceedsAndStopsNoOther() {
		this.plant.ids.addAll(List.of("bad", "good"));
		this.plant.onRun = (id) -> {
			if (id.equals("bad")) {
				throw new IllegalStateException("poison");
			}
		};
		local(Worker.class).run((context) -> {
			await().until(() -> statistics(context).listed().failing() == 1);
			assertThat(statistics(context).listed().examples()).singleElement().satisfies((failing) -> {
				assertThat(failing.id()).isEqualTo("bad");
				assertThat(failing.cause()).isEqualTo("IllegalStateException: poison");
			});
			assertThat(this.plant.runsOf("good")).isGreaterThan(this.plant.runsOf("bad"));
			this.plant.onRun = (id) -> {
			};
			await().until(() -> statistics(context).listed().failing() == 0);
			assertThat(this.plant.overlaps).isEmpty();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void startsAgainAfterARollback() {
		this.plant.ids.add("a");
		this.plant.onRun = (id) -> {
			if (this.plant.runsOf(id) == 1) {
				TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
			}
		};
		local(Worker.class, Database.class).run((context) -> {
			await().until(() -> this.plant.runsOf("a") > 2);
			assertThat(this.plant.lines).containsExactly("activate a", "activate a");
			assertThat(this.plant.overlaps).isEmpty();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void failedCallsNeitherKeepItOffNorRepeatItsRuns() {
		this.plant.ids.add("a");
		local(Called.class).run((context) -> {
			await().until(() -> this.plant.runsOf("a") == 1);
			for (int i = 0; i < 12; i++) {
				assertThatRuntimeException().isThrownBy(() -> device(context, "a").check(false));
			}
			await().until(() -> statistics(context).activations() == 13);
			device(context, "a").check(true);
			assertThat(statistics(context).listed().failing()).isZero();
			assertThat(this.plant.runsOf("a")).isOne();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void checkedExceptionOfARunIsItsCause() {
		this.plant.ids.add("a");
		local(Disconnected.class).run((context) -> await()
			.untilAsserted(() -> assertThat(statistics(context).listed().examples()).singleElement()
				.extracting(EntityStatistics.FailingId::cause)
				.isEqualTo("IOException: offline, caused by ConnectException: refused")));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void otherThreadsHandItTasksInOrderUpToTheSizeOfItsMailbox() {
		this.plant.ids.add("a");
		local(Called.class).withPropertyValues("clusterboot.entities.mailbox-size=100").run((context) -> {
			await().until(() -> this.plant.runsOf("a") == 1);
			EntityContext entity = this.plant.open.get("a");
			CompletableFuture<Void> release = block(entity);
			List<Integer> order = new ArrayList<>();
			List<CompletableFuture<Void>> results = IntStream.rangeClosed(0, 100)
				.mapToObj((number) -> entity.submit(() -> order.add(number)))
				.toList();
			await().until(results.get(100)::isDone);
			assertThatRuntimeException().isThrownBy(results.get(100)::join).withMessageContaining("mailbox-size");
			release.complete(null);
			results.get(99).join();
			assertThat(order).hasSize(100).isSorted();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void failedTaskFailsThoseBehindItAndTheEntityStartsAgain() {
		this.plant.ids.add("a");
		local(Called.class).run((context) -> {
			await().until(() -> this.plant.runsOf("a") == 1);
			EntityContext entity = this.plant.open.get("a");
			CompletableFuture<Void> release = block(entity);
			CompletableFuture<Void> failing = entity.submit(() -> {
				throw new IllegalStateException("connection lost");
			});
			CompletableFuture<Void> behind = entity.submit(() -> this.plant.lines.add("ran"));
			release.complete(null);
			assertThatRuntimeException().isThrownBy(failing::join).withMessageContaining("connection lost");
			assertThatRuntimeException().isThrownBy(behind::join).withMessageContaining("instance has ended");
			await().until(() -> this.plant.lines.size() == 2);
			assertThatRuntimeException().isThrownBy(entity.submit(() -> this.plant.lines.add("ran"))::join);
			assertThat(this.plant.lines).containsExactly("activate a", "activate a");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void restsWhileItsContextIsPaused() {
		this.plant.ids.add("a");
		member(Worker.class).run((context) -> {
			await().until(() -> this.plant.open.containsKey("a"));
			context.getSourceApplicationContext().pause();
			await().until(this.plant.open::isEmpty);
			context.getSourceApplicationContext().restart();
			await().until(() -> this.plant.open.containsKey("a"));
		});
	}

	@Test
	@Tag("slow")
	void rangeWaitsUntilTheMemberWithAnotherSizeHasStopped(CapturedOutput output) {
		ranged(2).run((old) -> {
			await().until(() -> this.plant.open.size() == 2);
			ranged(8).withPropertyValues("clusterboot.seed-nodes=" + old.getBean(Cluster.class).self().address())
				.run((updated) -> {
					await().untilAsserted(() -> assertThat(output).contains(
							"Range waits: Worker has another size on " + old.getBean(Cluster.class).self().address()));
					await().during(Duration.ofSeconds(3)).until(() -> this.plant.lines.size() == 2);
					old.getSourceApplicationContext().pause();
					await().until(() -> this.plant.open.size() == 8);
					assertThat(this.plant.lines.subList(2, 4)).containsExactlyInAnyOrder("passivate 0", "passivate 1");
					assertThat(this.plant.overlaps).isEmpty();
				});
		});
	}

	private static CompletableFuture<Void> block(EntityContext entity) throws InterruptedException {
		CompletableFuture<Void> release = new CompletableFuture<>();
		CountDownLatch running = new CountDownLatch(1);
		CompletableFuture<Void> unused = entity.submit(() -> {
			running.countDown();
			release.join();
		});
		running.await();
		return release;
	}

	private ApplicationContextRunner ranged(int size) {
		return EntityApplications.member(Worker.class)
			.withBean(Plant.class, () -> this.plant)
			.withBean("ids", EntityIds.class, () -> EntityIds.range(size));
	}

	private ApplicationContextRunner member(Class<?>... beans) {
		return EntityApplications.member(beans)
			.withBean(Plant.class, () -> this.plant)
			.withBean("ids", EntityIds.class, () -> () -> {
				Collection<String> ids = this.plant.query.get();
				this.plant.queries.incrementAndGet();
				return ids;
			});
	}

	private ApplicationContextRunner local(Class<?>... beans) {
		return member(beans).withPropertyValues("clusterboot.enabled=false");
	}

	private static Device device(ApplicationContext context, String id) {
		return context.getBean(ClusterEntities.class).get(Device.class, id);
	}

	private static Problems problems(ApplicationContext context) {
		return NodeServices.of(context.getBean(Cluster.class)).problems();
	}

	private static EntityStatistics statistics(ApplicationContext context) {
		return context.getBean(HostedEntities.class).statistics().get(0);
	}

	static final class Plant {

		final Set<String> ids = ConcurrentHashMap.newKeySet();

		final Map<String, EntityContext> open = new ConcurrentHashMap<>();

		final Map<String, Integer> runs = new ConcurrentHashMap<>();

		final List<String> lines = new CopyOnWriteArrayList<>();

		final List<String> overlaps = new CopyOnWriteArrayList<>();

		final AtomicInteger queries = new AtomicInteger();

		volatile Supplier<Collection<String>> query = () -> List.copyOf(this.ids);

		volatile Consumer<String> onRun = (id) -> {
		};

		int runsOf(String id) {
			return this.runs.getOrDefault(id, 0);
		}

	}

	abstract static class Connected implements EntityLifecycle, AutoCloseable {

		@Autowired
		private Plant plant;

		private String id;

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
			this.plant.lines.add("activate " + this.id);
			if (this.plant.open.put(this.id, context) != null) {
				this.plant.overlaps.add(this.id);
			}
		}

		void work() {
			this.plant.runs.merge(this.id, 1, Integer::sum);
			this.plant.onRun.accept(this.id);
		}

		@Override
		public void passivate() {
			this.plant.lines.add("passivate " + this.id);
		}

		@Override
		public void close() {
			this.plant.open.remove(this.id);
		}

	}

	@ClusterEntity(ids = "ids", idsInterval = "${interval:1h}")
	static class Worker extends Connected {

		@Scheduled(fixedDelay = 10)
		@Transactional
		void run() {
			work();
		}

	}

	@ClusterEntity(ids = "ids")
	static class Disconnected {

		@Scheduled(fixedRate = 10)
		void poll() throws IOException {
			throw new IOException("offline", new ConnectException("refused"));
		}

	}

	@ClusterEntity
	static class Unreachable {

	}

	@ClusterEntity(value = Runnable.class, idsInterval = "1m")
	static class Unlisted implements Runnable {

		@Override
		public void run() {
		}

	}

	@ClusterEntity(ids = "ids")
	static class Everywhere {

		@Scheduled(fixedRate = 10)
		@OnEachMember
		void run() {
		}

	}

	@ClusterEntity(ids = "idz")
	static class Misspelt {

	}

	@ClusterEntity(ids = "ids")
	static class Locked {

		@Scheduled(fixedRate = 10)
		@SchedulerLock(name = "outbox")
		void run() {
		}

	}

	interface Device {

		void check(boolean valid);

	}

	@ClusterEntity(value = Device.class, ids = "ids", idsInterval = "1h", idleTimeout = "${idle:200ms}")
	static class Called extends Connected implements Device {

		@Scheduled(fixedRate = 3_600_000)
		void hourly() {
			work();
		}

		@Override
		public void check(boolean valid) {
			if (!valid) {
				throw new IllegalArgumentException("bad input");
			}
		}

	}

	@EnableScheduling
	static class Scheduling {

	}

}
