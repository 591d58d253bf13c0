package io.clusterboot.internal.topics.protocol;

/**
 * The limits of topics.
 *
 * @param logBytes what a process retains of one topic
 * @param totalBytes what it retains of all topics together, and what may wait for the
 * listeners of one topic
 * @param batchBytes the size up to which messages share a batch
 * @param windowBytes a publisher sends no further batch of a topic to a subscriber that
 * has not acknowledged this much
 */
public record TopicLimits(int logBytes, int totalBytes, int batchBytes, int windowBytes) {

	/** The number of topics that an application may have. */
	public static final int TOPICS = 256;

	/** The length of the name of a topic. */
	public static final int NAME_LENGTH = 200;

	/** How long a process retains a message. */
	public static final long RETENTION_MS = 30_000;

	/** The number of batches that may be unacknowledged, however small they are. */
	static final int WINDOW_BATCHES = 16;

	private static final int KIB = 1024;

	/** Returns the limits of a node whose frames can carry a number of bytes. */
	public static TopicLimits forBatchesOf(int bytes) {
		return new TopicLimits(8 * KIB * KIB, 32 * KIB * KIB, Math.min(bytes, 128 * KIB), 256 * KIB);
	}

}
