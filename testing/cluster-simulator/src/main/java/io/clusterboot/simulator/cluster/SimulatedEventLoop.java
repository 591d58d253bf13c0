package io.clusterboot.simulator.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.clusterboot.internal.protocol.Input;

/**
 * The event loop of a process. Input that arrives in the same ms, or while the process is
 * busy, is handled in one turn. An eager process handles each input immediately.
 */
final class SimulatedEventLoop {

	/**
	 * The limit of turns at the same virtual time. A node that exceeds it is in an
	 * endless loop.
	 */
	private static final int MAX_TURNS_PER_MS = 1000;

	private final SimulatedCluster cluster;

	private final MonotonicClock clock;

	private final boolean eager;

	private final Handler handler;

	private final Deque<Input> inbox = new ArrayDeque<>();

	private boolean planned;

	private long busyUntil;

	private long millisPerTurn;

	private long wakeAt = Long.MAX_VALUE;

	/**
	 * The number of the process. Turns that were scheduled for an earlier process are
	 * ignored.
	 */
	private long process;

	private long lastTurn = -1;

	private int turnsAtOnce;

	SimulatedEventLoop(SimulatedCluster cluster, MonotonicClock clock, boolean eager, Handler handler) {
		this.cluster = cluster;
		this.clock = clock;
		this.eager = eager;
		this.handler = handler;
	}

	/** Discards the input and the schedule of the previous process. */
	void reset() {
		this.process++;
		this.inbox.clear();
		this.busyUntil = 0;
		this.planned = false;
		this.wakeAt = Long.MAX_VALUE;
	}

	/** Discards the deadline of the previous incarnation. */
	void forgetDeadline() {
		this.wakeAt = Long.MAX_VALUE;
	}

	/** Returns the time of the monotonic clock of this machine. */
	long now() {
		return this.clock.at(this.cluster.now());
	}

	void slow(long millisPerTurn) {
		this.millisPerTurn = millisPerTurn;
	}

	boolean isSlow() {
		return this.millisPerTurn > 0;
	}

	void arrive(Input input) {
		this.inbox.add(input);
		if (this.handler.isAwake()) {
			plan();
		}
	}

	/** Schedules a turn as soon as the process is no longer busy. */
	void plan() {
		if (this.planned) {
			return;
		}
		if (this.eager && this.busyUntil <= this.cluster.now()) {
			dispatch();
			return;
		}
		this.planned = true;
		long planner = this.process;
		this.cluster.at(this.busyUntil, () -> {
			if (planner == this.process) {
				dispatch();
			}
		});
	}

	/** Runs a turn when the thread gets the processor. */
	private void dispatch() {
		this.planned = true;
		this.handler.threads().turn(() -> {
			this.planned = false;
			turn();
		});
	}

	private void turn() {
		if (!this.handler.isAwake()) {
			return;
		}
		checkRest();
		long now = this.clock.at(this.cluster.now());
		// input that arrives during this turn waits for the next one
		List<Input> arrived = new ArrayList<>(this.inbox);
		this.inbox.clear();
		this.busyUntil = this.cluster.now() + this.millisPerTurn;
		this.handler.turn(arrived, now);
		if (!this.inbox.isEmpty() && this.handler.isAwake()) {
			plan();
		}
	}

	private void checkRest() {
		this.turnsAtOnce = (this.lastTurn == this.cluster.now()) ? this.turnsAtOnce + 1 : 0;
		this.lastTurn = this.cluster.now();
		if (this.turnsAtOnce > MAX_TURNS_PER_MS) {
			throw new IllegalStateException("The node is in an endless loop: " + this.handler);
		}
	}

	/**
	 * Schedules a turn at a deadline, unless an earlier one is scheduled, which then
	 * schedules the next.
	 */
	void wake(long deadline) {
		if (deadline == Long.MAX_VALUE) {
			return;
		}
		long at = Math.max(this.cluster.now(), this.clock.when(deadline));
		if (at >= this.wakeAt) {
			return;
		}
		this.wakeAt = at;
		long planner = this.process;
		this.cluster.at(at, () -> {
			if (planner == this.process && this.wakeAt == at) {
				this.wakeAt = Long.MAX_VALUE;
				wakeUp();
			}
		});
	}

	private void wakeUp() {
		if (!this.handler.isAwake() || this.planned) {
			return;
		}
		long deadline = this.handler.deadline();
		if (this.clock.at(this.cluster.now()) < deadline) {
			wake(deadline);
		}
		else if (this.busyUntil > this.cluster.now()) {
			plan();
		}
		else {
			dispatch();
		}
	}

	/** Handles the input of the process. */
	interface Handler {

		/** Returns whether the process runs and is not paused. */
		boolean isAwake();

		ProcessThreads threads();

		/** Returns the time of the next timer by the clock of the machine. */
		long deadline();

		/**
		 * Handles inputs and due timers.
		 * @param arrived the inputs in order
		 * @param now the time by the clock of the machine
		 */
		void turn(List<Input> arrived, long now);

	}

}
