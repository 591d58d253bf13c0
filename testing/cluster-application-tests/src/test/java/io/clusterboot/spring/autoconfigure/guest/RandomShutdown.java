package io.clusterboot.spring.autoconfigure.guest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.autoconfigure.guest.Customers.Basket;
import io.clusterboot.spring.autoconfigure.guest.Customers.BasketStore;
import io.clusterboot.spring.autoconfigure.guest.Market.Revised;
import io.clusterboot.spring.autoconfigure.guest.Market.World;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.task.SimpleAsyncTaskExecutorBuilder;
import org.springframework.boot.task.ThreadPoolTaskExecutorBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

import static io.clusterboot.spring.autoconfigure.guest.RandomProgram.awaitValue;
import static io.clusterboot.spring.autoconfigure.guest.RandomProgram.cache;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

/**
 * Closes the replicas of a {@link Market} in any order, while tasks run on any of their
 * executors. Entities must be saved, and an attempt that waits for the lock of another
 * replica must fail, before the tasks end. The tasks must then still be able to use the
 * cluster, and an attempt behind work of its own replica gets its turn.
 */
final class RandomShutdown {

	private static final int CUSTOMERS = 12;

	private static final Executor NEW_THREAD = (task) -> new Thread(task).start();

	private final Choices any;

	private final List<ApplicationContext> running;

	private final World world;

	private final Deviations deviations;

	/** The model: each item that a customer has accepted. */
	private final Set<String> items = ConcurrentHashMap.newKeySet();

	RandomShutdown(Choices any, List<ApplicationContext> replicas, World world, Deviations deviations) {
		this.any = any;
		this.running = new ArrayList<>(replicas);
		this.world = world;
		this.deviations = deviations;
	}

	void run() throws InterruptedException {
		while (!this.running.isEmpty()) {
			close((ConfigurableApplicationContext) this.any.among(this.running));
		}
		this.world.baskets.values().forEach(this.items::removeAll);
		this.deviations.expect("lost items", "all replicas closed", this.items, Set.of());
	}

	private void close(ConfigurableApplicationContext replica) throws InterruptedException {
		this.running.remove(replica);
		boolean last = this.running.isEmpty();
		ClusterLocks holder = (last ? replica : this.any.among(this.running)).getBean(ClusterLocks.class);
		String situation = this.running.size() + " other members";
		BasketStore store = replica.getBean(BasketStore.class);
		store.phase = this.any.of(100, 1000, Integer.MAX_VALUE / 4);
		IntStream.range(0, CUSTOMERS).forEach((customer) -> add(replica, customer, customer + " with " + situation));
		Set<String> early = Set.copyOf(this.items);

		CompletableFuture<Void> resume = new CompletableFuture<>();
		List<Task> tasks = new ArrayList<>(List.of(begin(replica, Pool.DEFAULT, resume)));
		// Spring stops the store without waiting for these
		tasks.add(begin(replica,
				this.any.of(Pool.AWAITING, Pool.THREAD_FOR_EACH_TASK, Pool.PLAIN, Pool.PLAIN_WITH_SHUTDOWN_NOW),
				store.unsavedAtStop));

		CompletableFuture<Void> closed;
		CompletableFuture<Boolean> attempt;
		try (ClusterLock held = holder.acquire("import", Duration.ofMinutes(1))) {
			attempt = beginAttempt(replica, this.any.of(Pool.DEFAULT, Pool.AWAITING, Pool.THREAD_FOR_EACH_TASK),
					held.name());
			closed = CompletableFuture.runAsync(replica::close, NEW_THREAD);
			awaitValue(() -> (last || attempt.isDone()) && Collections.disjoint(store.unsaved, early), true);
			this.deviations.expect("saved while a task runs", situation, Collections.disjoint(store.unsaved, early),
					true);
			this.deviations.expect("waiting lock attempt has failed", situation, attempt.getNow(false), !last);
		}
		finally {
			resume.complete(null);
		}
		result(closed);
		if (last) {
			this.deviations.expect("attempt behind running work has failed", situation, result(attempt), false);
		}
		this.deviations.expect("saved before the store stops", "phase " + store.phase,
				Collections.disjoint(result(store.unsavedAtStop), early), true);
		tasks.forEach(this::check);
	}

	/** Returns when the attempt waits. The result is whether it has failed. */
	private static CompletableFuture<Boolean> beginAttempt(ApplicationContext replica, Pool pool, String name) {
		ClusterLocks locks = replica.getBean(ClusterLocks.class);
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		CompletableFuture<Boolean> failed = CompletableFuture.supplyAsync(() -> {
			thread.complete(Thread.currentThread());
			return catchThrowableOfType(LockNotAcquiredException.class,
					() -> locks.acquire(name, Duration.ofMinutes(10)).close()) != null;
		}, replica.getBean(pool.name(), Executor.class));
		await().atMost(RandomProgram.TIMEOUT)
			.until(result(thread)::getState, Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING)::contains);
		return failed;
	}

	/**
	 * Returns when the task runs. It uses each feature, in any order, once it resumes.
	 */
	private Task begin(ApplicationContext replica, Pool pool, Future<?> resume) throws InterruptedException {
		String name = pool + " and " + this.running.size() + " other members";
		int customer = this.any.random().nextInt(2 * CUSTOMERS);
		this.running.forEach((other) -> cache(other, "catalog").get(name, () -> "old"));
		List<ThrowingCallable> uses = new ArrayList<>(List.of(() -> add(replica, customer, name),
				() -> replica.getBean(ClusterLocks.class).acquire(name, RandomProgram.TIMEOUT).close(),
				() -> replica.publishEvent(new Revised(name)), () -> cache(replica, "catalog").evict(name)));
		Collections.shuffle(uses, new Random(this.any.random().nextLong()));
		CountDownLatch begun = new CountDownLatch(1);
		CompletableFuture<List<Throwable>> failures = CompletableFuture.supplyAsync(() -> {
			begun.countDown();
			return Stream.<ThrowingCallable>concat(Stream.of(resume::get), uses.stream())
				.map(Assertions::catchThrowable)
				.filter(Objects::nonNull)
				.toList();
		}, replica.getBean(pool.name(), Executor.class));
		begun.await();
		return new Task(name, failures);
	}

	private void check(Task task) {
		this.deviations.expect("failures of a running task", task.name(), result(task.failures()), List.of());
		for (ApplicationContext other : this.running) {
			this.deviations.expect("events of a running task", task.name(),
					awaitValue(() -> other.getBean(Market.class).revisionsOf(task.name()), 1), 1);
			this.deviations.expect("evicted by a running task", task.name(),
					awaitValue(() -> cache(other, "catalog").get(task.name()) == null, true), true);
		}
	}

	private void add(ApplicationContext replica, int customer, String item) {
		replica.getBean(ClusterEntities.class).get(Basket.class, "last-" + customer).add(item);
		this.items.add(item);
	}

	private static <T> T result(CompletableFuture<T> future) {
		return future.orTimeout(2, TimeUnit.MINUTES).join();
	}

	private record Task(String name, CompletableFuture<List<Throwable>> failures) {
	}

	/** The executors, each of which is a bean with its name. */
	enum Pool {

		DEFAULT, AWAITING, THREAD_FOR_EACH_TASK, PLAIN, PLAIN_WITH_SHUTDOWN_NOW;

		void register(GenericApplicationContext replica) {
			replica.registerBean(name(), Executor.class, this::create, (bean) -> bean.setDestroyMethodName(
					(this == PLAIN_WITH_SHUTDOWN_NOW) ? "shutdownNow" : AbstractBeanDefinition.INFER_METHOD));
		}

		private Executor create() {
			return switch (this) {
				case DEFAULT -> new ThreadPoolTaskExecutorBuilder().corePoolSize(2).build();
				case AWAITING -> new ThreadPoolTaskExecutorBuilder().corePoolSize(2)
					.awaitTermination(true)
					.awaitTerminationPeriod(Duration.ofMinutes(1))
					.build();
				case THREAD_FOR_EACH_TASK ->
					new SimpleAsyncTaskExecutorBuilder().taskTerminationTimeout(Duration.ofMinutes(1))
						.configure(new ClosedInAPhase());
				case PLAIN, PLAIN_WITH_SHUTDOWN_NOW -> Executors.newCachedThreadPool();
			};
		}

	}

	/**
	 * Spring waits for its tasks after the store has stopped, and before the node leaves.
	 */
	@SuppressWarnings("serial")
	private static final class ClosedInAPhase extends SimpleAsyncTaskExecutor implements SmartLifecycle {

		@Override
		public void start() {
		}

		@Override
		public void stop() {
			close();
		}

		@Override
		public boolean isRunning() {
			return isActive();
		}

		@Override
		public int getPhase() {
			return 50;
		}

	}

}
