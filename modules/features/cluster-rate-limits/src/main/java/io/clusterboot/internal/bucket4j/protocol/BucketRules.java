package io.clusterboot.internal.bucket4j.protocol;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of a bucket, whose commands and states are only bytes to the protocol.
 * It runs on event loops, so it must not block or call the application.
 */
public interface BucketRules {

	/** Returns the time of day in ms, as in {@link Copy#fullAt}. */
	long now();

	/**
	 * Runs a command, and returns its result.
	 * @param bucket null if the bucket does not exist
	 * @param write receives the new state, if the command creates or changes the bucket
	 */
	byte[] run(byte[] command, @Nullable Copy bucket, Consumer<Copy> write);

	/**
	 * Runs a command on a bucket that has no tokens.
	 * @param model a bucket with the limits that apply
	 * @return the result; null if the command would borrow or add tokens
	 */
	byte @Nullable [] runWithoutTokens(byte[] command, Copy model);

	boolean hasTokens(Copy copy);

	/** Returns whether a copy lacks more tokens than another copy of the same bucket. */
	boolean isEmptier(Copy copy, Copy other);

	/**
	 * The state of a bucket on one member.
	 *
	 * @param state its configuration and tokens
	 * @param fullAt the time from which a new bucket would serve as well
	 */
	@SuppressWarnings("ArrayRecordComponent")
	record Copy(byte[] state, long fullAt) {
	}

}
