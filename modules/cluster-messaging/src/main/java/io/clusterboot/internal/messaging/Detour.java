package io.clusterboot.internal.messaging;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;

import io.clusterboot.internal.feature.Timer;

/**
 * Keeps an event loop from waiting for a lock. In a busy process, the holder may get no
 * processor for seconds, and votes and leases would wait behind it. An input that finds
 * the lock taken goes to another thread, and later ones follow it in order.
 */
public final class Detour {

	/** A few microseconds, in which a holder that runs has usually left the lock. */
	private static final int SPINS = 200;

	/** Each input has a task, so one may leave the rest and let other timers run. */
	private static final int INPUTS_IN_A_ROW = 64;

	/** An input stays here until it has run, so that none overtakes it. */
	private final Queue<Runnable> inputs = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean draining = new AtomicBoolean();

	private final Lock lock;

	private final Timer timer;

	public Detour(Lock lock, Timer timer) {
		this.lock = lock;
		this.timer = timer;
	}

	/** Takes the lock if it is free and no input waits. Otherwise call {@link #add}. */
	public boolean tryLock() {
		for (int spin = 0; spin < SPINS && this.inputs.isEmpty(); spin++) {
			if (this.lock.tryLock()) {
				return true;
			}
			Thread.onSpinWait();
		}
		return false;
	}

	/** Queues an input that takes the lock itself, and handles its own failures. */
	public void add(Runnable input) {
		this.inputs.add(input);
		this.timer.execute(this::drain);
		if (this.timer.isClosed()) {
			drain();
		}
	}

	/** Runs the inputs that wait. Call it after the timer was closed. */
	public void drain() {
		int left = INPUTS_IN_A_ROW;
		// an input may add another one, which this loop then runs
		while ((left-- > 0 || this.timer.isClosed()) && !this.inputs.isEmpty()
				&& this.draining.compareAndSet(false, true)) {
			try {
				Runnable input = this.inputs.peek();
				if (input != null) {
					run(input);
				}
			}
			finally {
				this.draining.set(false);
			}
		}
	}

	private void run(Runnable input) {
		try {
			input.run();
		}
		finally {
			this.inputs.remove();
		}
	}

}
