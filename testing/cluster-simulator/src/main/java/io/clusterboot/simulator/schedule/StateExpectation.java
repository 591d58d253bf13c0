package io.clusterboot.simulator.schedule;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import org.jspecify.annotations.Nullable;

/**
 * An expectation about the state of the cluster at one moment, or within a time after it.
 */
public sealed interface StateExpectation extends Expectation {

	/**
	 * Returns the nodes to which this expectation applies.
	 * @return the selector, or null if the expectation applies to the whole cluster
	 */
	default @Nullable Selector of() {
		return null;
	}

	/** An expectation whose value is the selected nodes. */
	sealed interface NodeState extends StateExpectation {

		@Override
		Selector of();

		@Override
		default Object value() {
			return of().text();
		}

	}

	/**
	 * The nodes run in one cluster and agree that exactly they are its members, all UP
	 * and reachable.
	 *
	 * @param of the nodes
	 */
	record Agreed(Selector of) implements NodeState {
	}

	/**
	 * Each of the nodes lists exactly these nodes as members.
	 *
	 * @param of the nodes
	 */
	record Members(Selector of) implements NodeState {
	}

	/**
	 * No other running node lists the nodes as members.
	 *
	 * @param of the nodes
	 */
	record Removed(Selector of) implements NodeState {
	}

	/**
	 * The processes of these nodes have ended.
	 *
	 * @param of the nodes
	 */
	record Stopped(Selector of) implements NodeState {
	}

	/**
	 * Every other running node considers exactly these nodes unreachable.
	 *
	 * @param of the nodes
	 */
	record Unreachable(Selector of) implements NodeState {
	}

	/**
	 * At least one running node suspects each of the nodes.
	 *
	 * @param of the nodes
	 * @param evidence the evidence, or null for any
	 */
	record Suspected(Selector of, @Nullable Evidence evidence) implements NodeState {

		@Override
		public Map<String, Object> details() {
			return (this.evidence != null) ? Map.of("evidence", this.evidence.name().toLowerCase(Locale.ROOT))
					: Map.of();
		}
	}

	/**
	 * The running members have this number of different cluster ids.
	 *
	 * @param count the number of clusters
	 */
	record Clusters(int count) implements StateExpectation {
		@Override
		public Object value() {
			return this.count;
		}
	}

	/**
	 * Exactly one node has the votes to act as the leader, and it is one of these. With
	 * {@code none} no node has them.
	 *
	 * @param of the nodes
	 */
	record Primary(Selector of) implements NodeState {
	}

	/**
	 * Each singleton of the schedule has one owner, and it is one of these nodes.
	 *
	 * @param of the nodes
	 */
	record Owned(Selector of) implements NodeState {
	}

	/**
	 * Exactly these nodes report a split.
	 *
	 * @param of the nodes
	 */
	record ReportsSplit(Selector of) implements NodeState {

	}

	/**
	 * Exactly these nodes report a node with another database.
	 *
	 * @param of the nodes
	 */
	record ReportsOtherDatabase(Selector of) implements NodeState {

	}

	/**
	 * The processors of the nodes have recently been idle for at least half of the time.
	 *
	 * @param of the nodes
	 */
	record Idle(Selector of) implements NodeState {

	}

	/**
	 * Every running member that lists one of the nodes shows it with one of the statuses,
	 * and each node is listed by at least one member.
	 *
	 * @param statuses the statuses
	 * @param of the nodes
	 */
	record Statuses(Set<MemberStatus> statuses, Selector of) implements StateExpectation {

		/**
		 * Creates the expectation.
		 */
		public Statuses {
			statuses = Set.copyOf(statuses);
		}

		@Override
		public Object value() {
			return new TreeSet<>(this.statuses).stream().map(Enum::name).toList();
		}

		@Override
		public Map<String, Object> details() {
			return Map.of("of", this.of.text());
		}
	}

}
