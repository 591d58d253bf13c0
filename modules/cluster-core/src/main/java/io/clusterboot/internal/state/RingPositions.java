package io.clusterboot.internal.state;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a node on the rings of the overlay, and its key in reconciliations.
 * All versions of a member record share them, so that they are computed only once.
 */
public final class RingPositions {

	private final NodeId id;

	private long @Nullable [] positions;

	private @Nullable Long key;

	RingPositions(NodeId id) {
		this.id = id;
	}

	/**
	 * Returns the position on a ring, an unsigned number.
	 * @param ring the ring, below {@code rings}
	 * @param rings the number of rings
	 * @return the position
	 */
	public long on(int ring, int rings) {
		long[] known = this.positions;
		if (known == null || known.length < rings) {
			known = new long[rings];
			for (int i = 0; i < rings; i++) {
				known[i] = Hashes.ring(this.id, i);
			}
			this.positions = known;
		}
		return known[ring];
	}

	/**
	 * Returns the key of the node in reconciliations.
	 * @return the key, see {@link Hashes#key}
	 */
	public long key() {
		Long known = this.key;
		if (known == null) {
			known = Hashes.key(this.id);
			this.key = known;
		}
		return known;
	}

}
