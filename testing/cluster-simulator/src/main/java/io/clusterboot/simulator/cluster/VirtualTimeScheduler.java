package io.clusterboot.simulator.cluster;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.PriorityQueue;

import org.jspecify.annotations.Nullable;

/**
 * Runs actions in virtual time. Actions of the same ms run in the order in which they
 * were added. Near actions are kept in a timing wheel with one slot per ms, others in a
 * heap.
 */
final class VirtualTimeScheduler {

	private static final int SLOTS = 1 << 14;

	private final @Nullable ArrayDeque<Runnable>[] wheel = slots();

	/** The slots that contain actions. */
	private final BitSet filled = new BitSet(SLOTS);

	private final PriorityQueue<Far> far = new PriorityQueue<>(
			Comparator.comparingLong(Far::time).thenComparingLong(Far::order));

	private long now;

	private long order;

	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static @Nullable ArrayDeque<Runnable>[] slots() {
		return new ArrayDeque[SLOTS];
	}

	long now() {
		return this.now;
	}

	/** Schedules an action. An action in the past runs now. */
	void at(long time, Runnable action) {
		long due = Math.max(time, this.now);
		if (due - this.now < SLOTS) {
			put(due, action);
		}
		else {
			this.far.add(new Far(due, this.order++, action));
		}
	}

	private void put(long due, Runnable action) {
		int slot = (int) (due & (SLOTS - 1));
		ArrayDeque<Runnable> actions = this.wheel[slot];
		if (actions == null) {
			actions = new ArrayDeque<>();
			this.wheel[slot] = actions;
		}
		actions.add(action);
		this.filled.set(slot);
	}

	/**
	 * Runs the next action that is due by a given time.
	 * @param until the time
	 * @return false if no action is due by then; the virtual time is then {@code until}
	 */
	boolean step(long until) {
		while (true) {
			int slot = (int) (this.now & (SLOTS - 1));
			ArrayDeque<Runnable> actions = this.wheel[slot];
			Runnable action = (actions != null) ? actions.poll() : null;
			if (action != null) {
				action.run();
				return true;
			}
			this.filled.clear(slot);
			if (this.now >= until) {
				return false;
			}
			advance(until);
		}
	}

	private void advance(long until) {
		Far first = this.far.peek();
		long next = (first != null) ? Math.min(until, first.time) : until;
		this.now = Math.min(next, nextFilled());
		while (first != null && first.time - this.now < SLOTS) {
			this.far.remove();
			put(first.time, first.action);
			first = this.far.peek();
		}
	}

	/** Returns the time of the next slot that contains actions. */
	private long nextFilled() {
		int slot = (int) (this.now & (SLOTS - 1));
		int next = this.filled.nextSetBit(slot);
		if (next < 0) {
			next = this.filled.nextSetBit(0);
		}
		return (next >= 0) ? this.now + ((next - slot) & (SLOTS - 1)) : Long.MAX_VALUE;
	}

	/** An action that is too far in the future for the timing wheel. */
	private record Far(long time, long order, Runnable action) {
	}

}
