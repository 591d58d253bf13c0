package io.clusterboot.internal.publishing;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.DowningDecision;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.history.History;
import io.clusterboot.internal.history.HistoryEntryType;
import io.clusterboot.internal.history.HistoryRecorder;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.NodeMonitor;
import io.clusterboot.internal.transport.NodeMonitors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Publishes the state of a node and the events that lead to it. The observers of the
 * features and the log run in order on one thread, the event thread, which runs no code
 * of the application. After they have seen all events of a change, it passes these to the
 * {@link ApplicationListeners}.
 */
public final class StatePublisher implements Executor {

	private static final Runnable END = () -> {
	};

	private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

	private final Thread thread = new Thread(this::run);

	private final List<Subscriber> observers = new CopyOnWriteArrayList<>();

	private final ApplicationListeners listeners;

	private final Map<Subscriber, Class<?>> subscribed = new ConcurrentHashMap<>();

	private final MembershipLog log;

	private final NodeMonitors monitors = new NodeMonitors();

	private final History history = new History(() -> state().self().address(), Clock.systemUTC());

	/** When the members last ceased to agree, or this node joined. */
	private long disagreedNanos;

	private volatile ClusterState state;

	private volatile boolean stopped;

	private volatile @Nullable DowningDecision lastDecision;

	private volatile Consumer<Output.Terminated> terminationListener = (termination) -> {
	};

	/**
	 * The state that the observers have received events for. Used by the event thread
	 * only.
	 */
	private ClusterState seen;

	/** Creates a publisher. Events wait until {@link #start}. */
	public StatePublisher(ClusterState initial, Logger membership, Timer timer, NodeServices node) {
		this.listeners = new ApplicationListeners(node.watchdog().listenerCalls(), node.notices());
		this.state = initial;
		this.seen = initial;
		this.thread.setDaemon(true);
		this.log = new MembershipLog(membership, (delay, task) -> timer.after(delay.toMillis(), this, task),
				node.lateness());
		observe(this.log);
		observe(new HistoryRecorder(this.history));
		this.monitors.add(new NodeMonitor() {

			@Override
			public void onRejected(String node, String reason, String message) {
				StatePublisher.this.history.recordRejection(node, message);
			}

		});
	}

	public void start(String threadName) {
		this.thread.setName(threadName);
		this.thread.start();
	}

	public ClusterState state() {
		return this.state;
	}

	/** Returns the monitors of the node, to which its transport also reports. */
	public NodeMonitors monitors() {
		return this.monitors;
	}

	public ApplicationListeners listeners() {
		return this.listeners;
	}

	public History history() {
		return this.history;
	}

	/** Sets the decision that later states include. */
	public void setLastDecision(DowningDecision decision) {
		this.lastDecision = decision;
	}

	/** Publishes a state, which can be read before any listener receives its events. */
	public void publish(ClusterState next) {
		publish(next, Map.of());
	}

	/**
	 * Publishes a state.
	 * @param lastStatuses the status of the members that it no longer lists, when they
	 * were removed
	 */
	public void publish(ClusterState next, Map<NodeId, MemberStatus> lastStatuses) {
		ClusterState state = next.toBuilder().lastDecision(this.lastDecision).build();
		measureAgreement(this.state, state);
		this.state = state;
		execute(() -> {
			ClusterState before = this.seen;
			List<ClusterEvent> events = StateDifference.between(before, state, lastStatuses);
			this.seen = state;
			events.forEach(this::deliver);
			this.listeners.publish(before, state, events);
			this.log.observe(state);
		});
	}

	private void measureAgreement(ClusterState before, ClusterState after) {
		if (before.agreed() || before.clusterId() == null) {
			this.disagreedNanos = System.nanoTime();
		}
		else if (after.agreed()) {
			this.monitors.onAgreement(System.nanoTime() - this.disagreedNanos);
		}
	}

	/** Publishes that the node is in no cluster, with the reasons; none if it left. */
	public void publishOutside(NodeId self, List<String> blockedBy) {
		publish(outside(self, blockedBy));
	}

	/** Publishes the state after the end of an incarnation, and how it has ended. */
	public void publishOutside(NodeId self, Output.Terminated termination) {
		ClusterState outside = outside(self,
				(termination.cause() == Output.Cause.LEFT) ? List.of() : List.of(termination.message()));
		MemberStatus lastStatus = termination.lastStatus();
		publish(outside, (lastStatus != null) ? Map.of(self, lastStatus) : Map.of());
	}

	private ClusterState outside(NodeId self, List<String> blockedBy) {
		return ClusterState.outside(this.state.name(), self, this.state.view() + 1, blockedBy);
	}

	/** Publishes an event that is not a difference between two states. */
	public void publish(ClusterEvent event) {
		execute(() -> {
			deliver(event);
			this.listeners.publish(event);
		});
	}

	/**
	 * Publishes the end of an incarnation.
	 * @param rejoinPauseMs the pause before the node rejoins; null if it does not rejoin,
	 * in which case the termination listener is called
	 */
	public void publishTermination(Output.Terminated termination, @Nullable Long rejoinPauseMs) {
		execute(() -> {
			this.log.onTerminated(termination, rejoinPauseMs);
			NodeAddress self = this.state.self().address();
			this.history.recordChange(HistoryEntryType.ENDED, self,
					self + " is not a member: " + termination.message());
			if (rejoinPauseMs == null) {
				this.terminationListener.accept(termination);
			}
		});
	}

	public void log(Output.Notice notice) {
		// Not on the event loop, as logging may block.
		execute(() -> this.log.write(notice));
	}

	public void setTerminationListener(Consumer<Output.Terminated> listener) {
		this.terminationListener = listener;
	}

	/** Adds an observer, which first receives the current state as events. */
	public Cluster.Subscription observe(Consumer<? super ClusterEvent> observer) {
		Subscriber subscriber = new Subscriber(observer);
		execute(() -> {
			stateAsEvents().forEach(subscriber::deliver);
			this.observers.add(subscriber);
		});
		return () -> {
			subscriber.cancel();
			this.observers.remove(subscriber);
		};
	}

	/** Adds a listener, which first receives the current state as events. */
	public Cluster.Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		Subscriber subscriber = new Subscriber(listener);
		this.subscribed.put(subscriber, listener.getClass());
		execute(() -> this.listeners.add(subscriber, stateAsEvents()));
		return () -> {
			subscriber.cancel();
			this.subscribed.remove(subscriber);
			this.listeners.remove(subscriber);
		};
	}

	/** Returns the classes of the listeners whose subscriptions are open. */
	public List<Class<?>> subscribed() {
		return List.copyOf(this.subscribed.values());
	}

	private List<ClusterEvent> stateAsEvents() {
		return StateDifference.between(ClusterState.outside(this.seen.name(), this.seen.self(), 0, List.of()),
				this.seen);
	}

	/** Runs a task on the event thread, after everything that was published before. */
	@Override
	public void execute(Runnable task) {
		this.tasks.add(task);
	}

	/**
	 * Ends the event thread after all published events, and waits for it.
	 * @param timeoutMs the maximum time to wait, as a blocked log must not prevent the
	 * application from stopping
	 */
	public void stop(long timeoutMs) {
		this.stopped = true;
		execute(END);
		if (Thread.currentThread() == this.thread) {
			return;
		}
		try {
			this.thread.join(timeoutMs);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	public boolean hasDied() {
		return !this.thread.isAlive() && !this.stopped;
	}

	private void run() {
		try {
			Runnable task = this.tasks.take();
			while (task != END) {
				runSafely(task);
				// an appender of the log may leave the thread interrupted
				Thread.interrupted();
				task = this.tasks.take();
			}
		}
		catch (InterruptedException ex) {
			// Only an application that interrupts unknown threads does this.
			Loggers.MEMBERSHIP.warn("The event thread was interrupted. Listeners receive no further cluster events. "
					+ "Restart the application, and look for code that interrupts threads that it has not started");
		}
		finally {
			this.listeners.end();
		}
	}

	private static void runSafely(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			Loggers.MEMBERSHIP.error("A task of the event thread failed. The thread continues. "
					+ "Restart the application if this repeats, and report a bug unless the cause is an OutOfMemoryError",
					ex);
		}
	}

	private void deliver(ClusterEvent event) {
		this.observers.forEach((observer) -> observer.deliver(event));
	}

}
