package io.clusterboot.internal.bucket4j.protocol;

import java.util.Map;

import io.clusterboot.internal.bucket4j.protocol.BucketRules.Copy;

/**
 * What hosts send to each other. A frame may be lost or late.
 */
@SuppressWarnings("ArrayRecordComponent")
public sealed interface BucketFrame {

	/** Returns the number of a request, which its answer repeats. */
	long id();

	/** Runs a command of the {@link BucketRules} on a bucket. */
	record Command(long id, Action action, String key, byte[] command) implements BucketFrame {
	}

	/** Hands copies to their owner, by key. Without copies, it is a probe. */
	record HandOver(long id, Map<String, Copy> copies) implements BucketFrame {
	}

	/** Answers both requests. */
	record Answer(long id, Status status, byte[] result) implements BucketFrame {
	}

	/** What a host does with a command. The wire carries the ordinals. */
	enum Action {

		RUN, RUN_IF_PRESENT, REMOVE

	}

	/** How a request has ended. The wire carries the ordinals. */
	enum Status {

		DONE,

		/**
		 * The host has no copy, or leaves and therefore accepts none. After {@code RUN},
		 * it has no room for a new bucket, and the result is that of one without tokens.
		 */
		DECLINED,

		/** The host has no room for what it would have to store. */
		FULL,

		/** The rules have thrown an exception, whose text is the result. */
		FAILED,

		/** Too many commands of the caller wait, so this one was not sent. */
		BUSY

	}

}
