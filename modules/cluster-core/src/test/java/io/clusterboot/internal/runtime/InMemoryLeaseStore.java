package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Leases in the memory of one process, for tests with several nodes in it. Nodes of other
 * processes do not see them. Thread-safe.
 */
public final class InMemoryLeaseStore implements LeaseStore {

	private final LongSupplier clock;

	private final Map<String, Held> leases = new HashMap<>();

	/** Creates a store on monotonic real time. */
	public InMemoryLeaseStore() {
		this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
	}

	/**
	 * Creates a store.
	 * @param clock returns the time in ms; never goes back
	 */
	public InMemoryLeaseStore(LongSupplier clock) {
		this.clock = clock;
	}

	@Override
	public synchronized OptionalLong acquire(String name, NodeId owner, Duration validity) {
		long now = this.clock.getAsLong();
		Held held = this.leases.getOrDefault(name, new Held(0, null, now));
		boolean valid = now < held.until;
		boolean renews = valid && owner.equals(held.owner);
		if (valid && !renews) {
			return OptionalLong.empty();
		}
		long token = renews ? held.token : held.token + 1;
		this.leases.put(name, new Held(token, owner, now + validity.toMillis()));
		return OptionalLong.of(token);
	}

	@Override
	public synchronized void release(String name, long token) {
		this.leases.computeIfPresent(name,
				(key, held) -> (held.token == token) ? new Held(token, null, this.clock.getAsLong()) : held);
	}

	private record Held(long token, @Nullable NodeId owner, long until) {
	}

}
