package io.clusterboot.internal.feature;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.MemberLoad;
import io.clusterboot.internal.health.Problems;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.time.Lateness;

/**
 * All that a node does for its features: it runs their timers, limits their notices,
 * shows their problems and takes their steps at a shutdown. Thread-safe.
 */
public final class NodeServices {

	/** How often a caller that waits asks {@link #isAwaitingJoin}. */
	public static final Duration JOIN_POLL = Duration.ofMillis(10);

	private final Notices notices = new Notices();

	private final Problems problems = new Problems();

	private final Offers offers = new Offers();

	private final Lateness lateness = new Lateness();

	private final Watchdog watchdog;

	private final TimerThread timerThread;

	private final List<ShutdownStep> shutdownSteps = new CopyOnWriteArrayList<>();

	public NodeServices(Watchdog watchdog) {
		this.watchdog = watchdog;
		this.timerThread = new TimerThread("cluster-timer", watchdog);
	}

	/**
	 * Returns the services of a node. For an application's own {@link Cluster}, each call
	 * returns new ones, so a feature with problems or steps needs those of the bean
	 * {@code ClusterHolder}.
	 */
	public static NodeServices of(Cluster cluster) {
		return (cluster instanceof Provider node) ? node.services() : new NodeServices(new Watchdog());
	}

	/**
	 * Subscribes a feature to the events of the membership, as {@link Cluster#subscribe}
	 * does for the application. The node needs the thread, so the observer neither blocks
	 * nor runs the application's code.
	 */
	public static Cluster.Subscription observe(Cluster cluster, Consumer<? super ClusterEvent> observer) {
		return (cluster instanceof Provider node) ? node.observe(observer) : cluster.subscribe(observer);
	}

	/**
	 * Returns whether a node has just started, and does not know the running members yet.
	 * That ends after a bounded time, so a client that has found no member may wait.
	 */
	public static boolean isAwaitingJoin(Cluster cluster) {
		return cluster instanceof Provider node && node.isAwaitingJoin();
	}

	/** Records a command for work, which a member has accepted, in its history. */
	public static void recordCommand(Cluster cluster, String message) {
		if (cluster instanceof Provider node) {
			node.recordCommand(message);
		}
	}

	/** Returns a new timer on the thread that all features share. Close it at the end. */
	public Timer newTimer() {
		return new Timer(this.timerThread);
	}

	/**
	 * Returns a new timer with a thread of its own. It is for leases, which expire if
	 * their task is late, and for tasks that wait for a lock that busy threads of the
	 * application take all the time.
	 */
	public Timer newTimerWithThread(String name) {
		return new Timer(new TimerThread(name, this.watchdog));
	}

	public Notices notices() {
		return this.notices;
	}

	/** Returns what the health indicator and the endpoint of each member show. */
	public Problems problems() {
		return this.problems;
	}

	/** Returns what this node and the other members offer. */
	public Offers offers() {
		return this.offers;
	}

	/** Returns how late the node has recently been itself. */
	public Lateness lateness() {
		return this.lateness;
	}

	/** Returns what watches running work. */
	public Watchdog watchdog() {
		return this.watchdog;
	}

	/** Adds a step to each shutdown and drain. Its failure is only logged. */
	public void onShutdown(ShutdownStage stage, Supplier<CompletableFuture<Void>> action) {
		onShutdown(stage, action, ShutdownStep::warnFailed);
	}

	/** Adds a step to each shutdown and drain. See {@link ShutdownStep}. */
	public void onShutdown(ShutdownStage stage, Supplier<CompletableFuture<Void>> action,
			Consumer<Throwable> onFailure) {
		this.shutdownSteps.add(new ShutdownStep(stage, action, onFailure));
	}

	public List<ShutdownStep> shutdownSteps(ShutdownStage stage) {
		return this.shutdownSteps.stream().filter((step) -> step.stage() == stage).toList();
	}

	/** A membership that has services. */
	public interface Provider {

		/** See {@link Cluster#reportLoad}. */
		CompletableFuture<Void> reportLoad(MemberLoad load);

		NodeServices services();

		/** Like {@link Cluster#reportLoad}, but need not wake a thread for a future. */
		default void sendLoad(MemberLoad load) {
			CompletableFuture<?> unused = reportLoad(load);
		}

		/** See {@link NodeServices#isAwaitingJoin}. */
		default boolean isAwaitingJoin() {
			return false;
		}

		/** See {@link NodeServices#recordCommand}. */
		default void recordCommand(String message) {
		}

		/** See {@link NodeServices#observe}. */
		Cluster.Subscription observe(Consumer<? super ClusterEvent> observer);

	}

}
