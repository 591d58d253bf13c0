package io.clusterboot.internal.protocol;

import io.clusterboot.DeputyLeaseStore;
import org.jspecify.annotations.Nullable;

/** What the witness has answered to an {@link Output.LeaseRequest}. */
public sealed interface LeaseResult {

	/**
	 * This node holds the lease.
	 *
	 * @param token the token of the lease
	 */
	record Held(long token) implements LeaseResult {
	}

	/** The condition of the write did not hold. */
	record Refused() implements LeaseResult {
	}

	/**
	 * The lease was read.
	 *
	 * @param reading its state; null if it does not exist
	 */
	record Read(DeputyLeaseStore.@Nullable Reading reading) implements LeaseResult {
	}

	/** The store keeps no deputies. */
	record Unsupported() implements LeaseResult {
	}

	/**
	 * The outcome is unknown. A write may still take effect.
	 *
	 * @param reason the reason as text
	 */
	record Failed(String reason) implements LeaseResult {
	}

}
