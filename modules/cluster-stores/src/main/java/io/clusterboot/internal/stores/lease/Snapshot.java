package io.clusterboot.internal.stores.lease;

import org.jspecify.annotations.Nullable;

/**
 * The result of reading a lease, with the means to replace exactly what was read.
 *
 * @param content the content; null if the lease does not exist
 * @param writer writes only if the lease is still the same
 */
public record Snapshot(@Nullable Content content, Writer writer) {

	/**
	 * A lease that exists.
	 *
	 * @param revision a text that changes with each write
	 * @param lease the lease
	 * @param addition its addition
	 */
	public record Content(String revision, Lease lease, Addition addition) {
	}

	/** A compare-and-set. */
	@FunctionalInterface
	public interface Writer {

		/**
		 * Writes both parts atomically. Their times count from the reading or later.
		 * @param lease the new lease
		 * @param addition the new addition; null to leave the stored one, which is then
		 * outdated
		 * @return false if a concurrent request has prevented the write
		 */
		boolean write(Lease lease, @Nullable Addition addition);

	}

}
