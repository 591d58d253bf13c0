package io.clusterboot.internal.entities.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Maps ids to shards. Members that disagreed on it would run an entity twice, so neither
 * the number of shards nor the hash can ever change.
 */
public final class Shards {

	/** The number of shards of each type. */
	public static final int COUNT = 256;

	private static final Hasher64 HASHER = Hashing.komihash5_0();

	private Shards() {
	}

	/** Returns the shard of an id. */
	public static int of(String id) {
		return Math.floorMod(hash(id), COUNT);
	}

	/** Returns what stands for an id in an announcement. */
	static long hash(String id) {
		return HASHER.hashBytesToLong(id.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Returns the host with the highest rendezvous hash for a shard; null if there is
	 * none. A host that restarts at its address gets its shards back.
	 */
	static @Nullable NodeId preferredHost(String type, int shard, List<NodeId> hosts) {
		NodeId best = null;
		long highest = Long.MIN_VALUE;
		for (NodeId host : hosts) {
			long score = HASHER.hashStream()
				.putString(type)
				.putInt(shard)
				.putString(host.address().host())
				.putInt(host.address().port())
				.getAsLong();
			if (score >= highest) {
				best = host;
				highest = score;
			}
		}
		return best;
	}

}
