package io.clusterboot.internal.runtime;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.joining.IncarnationNumber;

/**
 * Assigns the {@linkplain IncarnationNumber numbers} of incarnations. A number is always
 * higher than the last one for the address in this process.
 */
final class Incarnations {

	private static final Map<NodeAddress, Long> LAST = new ConcurrentHashMap<>();

	private Incarnations() {
	}

	/**
	 * Returns how long the previous process at the address of a new node has been gone at
	 * least, in ms. That is how long this process has been running, or zero if it had the
	 * address before.
	 */
	static long previousProcessGoneFor(NodeAddress address) {
		if (LAST.containsKey(address)) {
			return 0;
		}
		long now = System.currentTimeMillis();
		long started = ProcessHandle.current().info().startInstant().map(Instant::toEpochMilli).orElse(now);
		return Math.max(0, now - started);
	}

	/** Returns the next number, which is higher than {@code floor}. */
	static long next(NodeAddress address, long floor) {
		long number = Math.max(IncarnationNumber.at(System.currentTimeMillis()), floor + 1);
		return LAST.merge(address, number, (last, wanted) -> Math.max(wanted, last + 1));
	}

}
