package io.clusterboot.simulator.schedule;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * An expectation that must hold throughout a period of the run.
 */
public sealed interface IntervalExpectation extends Expectation {

	/**
	 * Returns the nodes to which this expectation applies.
	 * @return the selector, or null if the expectation applies to the whole run
	 */
	default @Nullable Selector of() {
		return null;
	}

	/** An expectation whose value is the selected nodes. */
	sealed interface NodeExpectation extends IntervalExpectation {

		@Override
		Selector of();

		@Override
		default Object value() {
			return of().text();
		}

	}

	/** The highest number that is allowed for each of the nodes. */
	sealed interface CountLimit extends IntervalExpectation {

		int max();

		@Override
		Selector of();

		@Override
		default Object value() {
			return max();
		}

		@Override
		default Map<String, Object> details() {
			return Map.of("of", of().text());
		}

	}

	/** The longest time that is allowed, in ms. */
	sealed interface DurationLimit extends IntervalExpectation {

		long maxMillis();

		@Override
		default Object value() {
			return Quantities.duration(maxMillis());
		}

	}

	/**
	 * The nodes are never considered unreachable.
	 *
	 * @param of the nodes
	 * @param seenBy the nodes whose view is checked, as a node that is cut off correctly
	 * considers others unreachable
	 */
	record NeverUnreachable(Selector of, Selector seenBy) implements NodeExpectation {
		@Override
		public Map<String, Object> details() {
			return this.seenBy.equals(Selector.ALL) ? Map.of() : Map.of("seen-by", this.seenBy.text());
		}
	}

	/**
	 * No running process of these nodes is downed.
	 *
	 * @param of the nodes
	 */
	record NeverDowned(Selector of) implements NodeExpectation {
	}

	/**
	 * Exactly these nodes are downed, each of them at least once.
	 *
	 * @param of the nodes
	 */
	record Downed(Selector of) implements NodeExpectation {
	}

	/**
	 * Limits how often each of the nodes is removed and rejoins.
	 *
	 * @param max the highest number of rejoins
	 * @param of the nodes
	 */
	record MaxRejoins(int max, Selector of) implements CountLimit {
	}

	/**
	 * The nodes never report another node as unreachable.
	 *
	 * @param of the nodes
	 */
	record NeverReportsUnreachable(Selector of) implements NodeExpectation {
	}

	/**
	 * Limits the number of steps in which another node detects that these nodes are
	 * unreachable.
	 *
	 * @param max the highest number of steps
	 * @param of the nodes
	 */
	record MaxDetectionSteps(int max, Selector of) implements CountLimit {
	}

	/**
	 * Limits the time for which a healthy node is in no group. Paused and slow nodes do
	 * not count.
	 *
	 * @param maxMillis the longest time in ms
	 */
	record MaxOutOfService(long maxMillis) implements DurationLimit {
	}

	/**
	 * Limits the time without a leader that has the votes to act.
	 *
	 * @param maxMillis the longest time in ms
	 */
	record MaxLeaderless(long maxMillis) implements DurationLimit {
	}

	/**
	 * Limits the time for which a singleton has no owner with a valid lease.
	 *
	 * @param maxMillis the longest time in ms
	 */
	record MaxOwnerless(long maxMillis) implements DurationLimit {

	}

	/**
	 * Limits how often another incarnation begins to act as the leader.
	 *
	 * @param max the highest number of changes
	 */
	record MaxLeaderChanges(int max) implements IntervalExpectation {

		@Override
		public Object value() {
			return this.max;
		}

	}

	/**
	 * The nodes never form a cluster of their own.
	 *
	 * @param of the nodes
	 */
	record NeverForms(Selector of) implements NodeExpectation {

	}

	/**
	 * Limits the bytes that wait on a link.
	 *
	 * @param maxBytes the highest number of bytes
	 */
	record MaxQueue(long maxBytes) implements IntervalExpectation {
		@Override
		public Object value() {
			return this.maxBytes;
		}
	}

	/**
	 * Limits the number of different cluster sizes that nodes see while the cluster
	 * forms.
	 *
	 * @param max the highest number of sizes
	 */
	record MaxDistinctSizes(int max) implements IntervalExpectation {
		@Override
		public Object value() {
			return this.max;
		}
	}

	/**
	 * Limits the time until all live nodes agree on a start, leave or crash.
	 *
	 * @param maxMillis the longest time in ms
	 */
	record MaxAgreementTime(long maxMillis) implements DurationLimit {
	}

	/**
	 * Limits the time until every observer has detected a crash, pause or cut.
	 *
	 * @param maxMillis the longest time in ms
	 */
	record MaxDetectionTime(long maxMillis) implements DurationLimit {
	}

}
