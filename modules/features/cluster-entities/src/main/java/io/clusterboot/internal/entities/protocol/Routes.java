package io.clusterboot.internal.entities.protocol;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Where a caller sends the calls for the shards of one type. It stays with a host until
 * that redirects or is lost. Threads may share it without a lock, because an outdated
 * route only costs a redirect.
 */
public final class Routes {

	private static final long LONGEST_PAUSE_MS = 250;

	private final String type;

	private final @Nullable NodeAddress[] holders = new NodeAddress[Shards.COUNT];

	public Routes(String type) {
		this.type = type;
	}

	/** Returns the host to call; null if there is none. */
	public @Nullable NodeId choose(int shard, Hosts hosts) {
		NodeAddress known = this.holders[shard];
		NodeId host = (known != null) ? hosts.reachable().get(known) : null;
		if (host == null) {
			host = Shards.preferredHost(this.type, shard, hosts.up());
			this.holders[shard] = (host != null) ? host.address() : null;
		}
		return host;
	}

	/**
	 * A call has not started at the chosen host.
	 * @param holder the host to try next; null if none is known
	 */
	public void onRedirect(int shard, @Nullable NodeAddress holder) {
		this.holders[shard] = holder;
	}

	/**
	 * Returns the pause after some attempts. It grows slowly at first, because two hosts
	 * disagree on the holder for about one round trip during a hand-over.
	 */
	public static long pauseAfter(int attempts) {
		long retries = attempts - 1L;
		return Math.min(LONGEST_PAUSE_MS, (retries * retries + 3) / 4);
	}

}
