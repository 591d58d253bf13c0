package io.clusterboot.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A group of nodes. Waits for conditions, and measures how long that takes.
 */
public final class Fleet implements AutoCloseable {

	/**
	 * What a busy machine may add to the time that a rule takes. It is less than any
	 * timeout that replaces a quick path, such as the 3 s of an acceptable pause.
	 */
	public static final Duration ALLOWANCE = Duration.ofSeconds(2);

	private static final long POLL_INTERVAL_MILLIS = 50;

	/** Each request costs a node several milliseconds of processor time. */
	private static final long REQUEST_INTERVAL_MILLIS = 150;

	/** Many processes on few cores start slowly. */
	private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

	private final List<ClusterProcess> nodes;

	private final ExecutorService watchers = Executors.newCachedThreadPool();

	public Fleet(List<ClusterProcess> nodes) {
		this.nodes = List.copyOf(nodes);
	}

	public List<ClusterProcess> nodes() {
		return this.nodes;
	}

	public ClusterProcess node(int index) {
		return this.nodes.get(index);
	}

	/** Returns all nodes except some. */
	public List<ClusterProcess> without(ClusterProcess... excluded) {
		List<ClusterProcess> rest = new ArrayList<>(this.nodes);
		rest.removeAll(List.of(excluded));
		return rest;
	}

	/**
	 * Starts the nodes that do not run, a few at a time, and waits until all nodes are
	 * one cluster.
	 */
	public void startAndAgree(int atOnce) {
		for (int i = 0; i < this.nodes.size(); i += atOnce) {
			List<ClusterProcess> next = this.nodes.subList(i, Math.min(i + atOnce, this.nodes.size()));
			next.stream().filter((node) -> !node.isAlive()).toList().forEach(ClusterProcess::start);
			until(() -> next.stream().allMatch(ClusterProcess::isListening), START_TIMEOUT, () -> next + " listen");
		}
		awaitCluster(this.nodes, START_TIMEOUT);
	}

	/** Starts all nodes that do not run, and waits until all nodes are one cluster. */
	public void startAndAgree() {
		this.nodes.stream().filter((node) -> !node.isAlive()).toList().forEach(ClusterProcess::start);
		awaitCluster(this.nodes, START_TIMEOUT);
	}

	/**
	 * Waits until these nodes are the members of one cluster that has a leader. Returns
	 * how long that took.
	 */
	public Duration awaitCluster(List<ClusterProcess> members, Duration timeout) {
		Duration taken = await(members, timeout, "one cluster of " + members.size(),
				(report) -> report.isComplete(members.size()) && !report.leader().isEmpty());
		Set<String> clusters = distinct(members, ClusterReport::clusterId);
		assertThat(clusters).as("clusters").hasSize(1).doesNotContain("");
		assertThat(distinct(members, ClusterReport::leader)).as("leaders").hasSize(1).doesNotContain("");
		return taken;
	}

	/**
	 * Waits until the listener of a sample, which runs behind its state, has logged that
	 * all nodes are UP. Returns the number of lines in its log.
	 */
	int awaitLoggedUp(ClusterProcess sample) {
		for (ClusterProcess node : this.nodes) {
			until(() -> {
				List<String> events = sample.loggedEvents(node.address(), 0);
				return events.lastIndexOf("UP") > events.lastIndexOf("REMOVED");
			}, START_TIMEOUT, () -> sample + " logs that " + node + " is UP");
		}
		return sample.log().size();
	}

	private static Set<String> distinct(List<ClusterProcess> members, Function<ClusterReport, String> property) {
		return members.stream()
			.map((node) -> node.report().map(property).orElse(""))
			.collect(Collectors.toCollection(HashSet::new));
	}

	/**
	 * Waits until a condition has been true at each node, and returns how long that took.
	 * Polls the nodes in parallel, so that a slow one does not affect the others.
	 */
	public Duration await(List<ClusterProcess> observers, Duration timeout, String what,
			Predicate<ClusterReport> condition) {
		long start = System.nanoTime();
		List<CompletableFuture<Duration>> watches = observers.stream()
			.map((node) -> CompletableFuture.supplyAsync(() -> watch(node, start, timeout, what, condition),
					this.watchers))
			.toList();
		return watches.stream().map(CompletableFuture::join).max(Duration::compareTo).orElse(Duration.ZERO);
	}

	private static Duration watch(ClusterProcess node, long start, Duration timeout, String what,
			Predicate<ClusterReport> condition) {
		List<Optional<ClusterReport>> last = new ArrayList<>(List.of(Optional.empty()));
		return until(() -> {
			last.set(0, node.report());
			return last.get(0).filter(condition).isPresent();
		}, start, REQUEST_INTERVAL_MILLIS, timeout, () -> "%s at %s, which returns %s".formatted(what, node,
				last.get(0).map((report) -> report.json().toString()).orElse("nothing")));
	}

	/** Polls nodes for some time, and passes on each answer. */
	public void watch(List<ClusterProcess> observed, Duration time, BiConsumer<ClusterProcess, ClusterReport> action) {
		long start = System.nanoTime();
		List<CompletableFuture<Void>> watches = observed.stream().map((node) -> CompletableFuture.runAsync(() -> {
			while (System.nanoTime() - start < time.toNanos()) {
				node.report().ifPresent((report) -> action.accept(node, report));
				pause(REQUEST_INTERVAL_MILLIS);
			}
		}, this.watchers)).toList();
		watches.forEach(CompletableFuture::join);
	}

	/** Waits until a condition is true, and returns how long that took. */
	public static Duration until(BooleanSupplier condition, Duration timeout, Supplier<String> what) {
		return until(condition, System.nanoTime(), POLL_INTERVAL_MILLIS, timeout, what);
	}

	/**
	 * The same for a condition that asks the nodes, which it therefore checks less often.
	 */
	static Duration untilAnswered(BooleanSupplier condition, Duration timeout, Supplier<String> what) {
		return until(condition, System.nanoTime(), REQUEST_INTERVAL_MILLIS, timeout, what);
	}

	private static Duration until(BooleanSupplier condition, long start, long intervalMillis, Duration timeout,
			Supplier<String> what) {
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - start > timeout.toNanos()) {
				throw new AssertionError("Not within %d ms: %s".formatted(timeout.toMillis(), what.get()));
			}
			pause(intervalMillis);
		}
		return Duration.ofNanos(System.nanoTime() - start);
	}

	private static void pause(long millis) {
		try {
			Thread.sleep(millis);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Prints a measured time, and fails if it exceeds a limit.
	 * @param limit follows from the rule and the settings. It is the time that the rule
	 * takes plus {@link #ALLOWANCE}, or less than the timeout that takes over if the rule
	 * breaks.
	 */
	public static void assertWithin(String what, Duration taken, Duration limit) {
		System.out.printf("measured: %s: %d ms (limit: %d ms)%n", what, taken.toMillis(), limit.toMillis());
		assertThat(taken).as(what).isLessThanOrEqualTo(limit);
	}

	/**
	 * Prints the times of several rounds, and fails if even the best exceeds a limit. A
	 * busy machine delays some rounds, but a broken rule delays all.
	 */
	public static void assertBestWithin(String what, List<Duration> rounds, Duration limit) {
		assertWithin("%s, best of %s".formatted(what, rounds.stream().map(Duration::toMillis).toList()),
				Collections.min(rounds), limit);
	}

	@Override
	public void close() {
		this.nodes.forEach(ClusterProcess::close);
		this.watchers.shutdownNow();
	}

}
