package io.clusterboot.internal.messaging;

import java.util.ArrayDeque;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

/**
 * Lets an event loop wake other threads only when it has delivered a whole frame. A
 * thread that woke for the first message would take the processor from the loop, find
 * little to do, and have to be woken again.
 */
public final class AfterFrame {

	private static final ThreadLocal<@Nullable Queue<Runnable>> WAITING = new ThreadLocal<>();

	private AfterFrame() {
	}

	/** Runs a task after the frame that the current thread delivers, or else at once. */
	public static void run(Runnable task) {
		Queue<Runnable> waiting = WAITING.get();
		if (waiting != null) {
			waiting.add(task);
		}
		else {
			task.run();
		}
	}

	/** Runs the delivery of a frame, which must not block, and then the tasks. */
	static void deliver(Runnable delivery) {
		Queue<Runnable> outer = WAITING.get();
		Queue<Runnable> waiting = new ArrayDeque<>(2);
		WAITING.set(waiting);
		try {
			delivery.run();
		}
		finally {
			WAITING.set(outer);
			runAll(waiting);
		}
	}

	/** A task that fails must not hold up the others. */
	private static void runAll(Queue<Runnable> tasks) {
		try {
			for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
				task.run();
			}
		}
		finally {
			if (!tasks.isEmpty()) {
				runAll(tasks);
			}
		}
	}

}
