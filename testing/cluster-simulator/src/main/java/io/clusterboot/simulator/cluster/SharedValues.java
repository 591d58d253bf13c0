package io.clusterboot.simulator.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.node.MembershipView;
import io.clusterboot.internal.node.ValueInterner;
import io.clusterboot.internal.overlay.Overlay;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Shares equal tables, overlays, membership views and merges between the nodes of a
 * simulated cluster, which saves memory and time in a large cluster. Only the most
 * recently used values are kept.
 */
final class SharedValues implements ValueInterner {

	/** The smallest cluster in which sharing saves more than a lookup costs. */
	private static final int MIN_CLUSTER_SIZE = 100;

	private static final int MAX_ENTRIES = 1024;

	private final Map<Digest, Tables> tables = new Recent<>();

	private final Map<Pair, Tables.Merge> merges = new Recent<>();

	private final Map<Pair, Tables.Changes> changes = new Recent<>();

	private final Map<Fingerprint, Overlay> overlays = new Recent<>();

	private final Map<View, MembershipView> membershipViews = new Recent<>();

	@Override
	public Tables.Merge merge(Tables before, Delta delta) {
		if (Math.max(before.members().size(), delta.members().size()) < MIN_CLUSTER_SIZE) {
			return before.merge(delta);
		}
		return this.merges.computeIfAbsent(new Pair(before, delta), (key) -> {
			Tables.Merge merge = before.merge(delta);
			Tables after = share(merge.tables());
			// the changes from one state to another do not depend on the rest of the
			// delta
			return new Tables.Merge(after,
					this.changes.computeIfAbsent(new Pair(before, after), (states) -> merge.changes()));
		});
	}

	private Tables share(Tables candidate) {
		Tables known = this.tables.putIfAbsent(candidate.digest(), candidate);
		// the digest does not include tombstones
		return (known != null && known.members().tombstones().equals(candidate.members().tombstones())) ? known
				: candidate;
	}

	@Override
	public Overlay overlay(Tables of, Overlay before) {
		if (of.members().size() < MIN_CLUSTER_SIZE) {
			return before.next(of.members());
		}
		return this.overlays.computeIfAbsent(of.members().fingerprint(), (key) -> before.next(of.members()));
	}

	@Override
	public MembershipView membershipView(Tables of, SortedSet<NodeId> unreachable, MembershipView before) {
		if (of.members().size() < MIN_CLUSTER_SIZE) {
			return before.next(of, unreachable);
		}
		return this.membershipViews.computeIfAbsent(new View(of, unreachable), (key) -> before.next(of, unreachable));
	}

	/** A pair of objects that are compared by identity. */
	private record Pair(Object first, Object second) {

		@Override
		public boolean equals(Object other) {
			return other instanceof Pair that && this.first == that.first && this.second == that.second;
		}

		@Override
		public int hashCode() {
			return 31 * System.identityHashCode(this.first) + System.identityHashCode(this.second);
		}

	}

	/** The key of a membership view. */
	private record View(Tables tables, SortedSet<NodeId> unreachable) {
	}

	/** The most recently used entries. */
	private static final class Recent<K, V> extends LinkedHashMap<K, V> {

		private static final long serialVersionUID = 1L;

		Recent() {
			super(MAX_ENTRIES, 0.75f, true);
		}

		@Override
		protected boolean removeEldestEntry(Map.@Nullable Entry<K, V> eldest) {
			return size() > MAX_ENTRIES;
		}

	}

}
