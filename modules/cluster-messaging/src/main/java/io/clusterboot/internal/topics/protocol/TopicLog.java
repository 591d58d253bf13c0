package io.clusterboot.internal.topics.protocol;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The latest messages that this process has published to one topic. They lie one after
 * the other in segments, so that a batch is a part of a segment and needs no encoding.
 * Bytes are never overwritten.
 */
final class TopicLog {

	/** Segments expire as a whole, so one takes messages only for this time. */
	private static final long SEGMENT_SPAN_MS = 1000;

	private final NavigableMap<Long, Segment> segments = new TreeMap<>();

	private final int segmentBytes;

	private @Nullable Segment latest;

	private long oldest;

	private long end;

	TopicLog(int segmentBytes) {
		this.segmentBytes = segmentBytes;
	}

	long oldest() {
		return this.oldest;
	}

	long end() {
		return this.end;
	}

	long size() {
		return this.end - this.oldest;
	}

	void append(byte[] message, long now) {
		Segment segment = this.latest;
		boolean full = segment != null && segment.length + message.length > this.segmentBytes;
		if (segment == null || full || now - segment.begunAt >= SEGMENT_SPAN_MS) {
			if (segment != null) {
				segment.releaseSpare();
			}
			segment = new Segment(this.end, Math.max(message.length, full ? this.segmentBytes : 0), now);
			this.segments.put(this.end, segment);
			this.latest = segment;
		}
		segment.append(message, this.segmentBytes);
		this.end += message.length;
	}

	/** Returns the messages from a retained position to the end of its segment. */
	ByteBuffer read(long position) {
		Segment segment = this.latest;
		if (segment == null || position < segment.start) {
			segment = this.segments.floorEntry(position).getValue();
		}
		int offset = (int) (position - segment.start);
		return ByteBuffer.wrap(segment.bytes, offset, segment.length - offset);
	}

	/** Returns the position of the segment that takes further messages. */
	long startOfLatest() {
		return (this.latest != null) ? this.latest.start : this.end;
	}

	/** Returns the position after the oldest segment of a log that is not empty. */
	long endOfOldest() {
		return this.oldest + this.segments.firstEntry().getValue().length;
	}

	boolean hasExpired(long now) {
		return size() > 0
				&& now - this.segments.firstEntry().getValue().begunAt >= TopicLimits.RETENTION_MS + SEGMENT_SPAN_MS;
	}

	/** Discards the oldest segment, and returns its size. */
	int discardOldest() {
		int length = this.segments.pollFirstEntry().getValue().length;
		this.oldest += length;
		if (this.segments.isEmpty()) {
			this.latest = null;
		}
		return length;
	}

	private static final class Segment {

		private final long start;

		private final long begunAt;

		private byte[] bytes;

		private int length;

		private Segment(long start, int capacity, long begunAt) {
			this.start = start;
			this.bytes = new byte[capacity];
			this.begunAt = begunAt;
		}

		private void append(byte[] message, int limit) {
			int needed = this.length + message.length;
			if (needed > this.bytes.length) {
				this.bytes = Arrays.copyOf(this.bytes, Math.min(limit, 2 * needed));
			}
			System.arraycopy(message, 0, this.bytes, this.length, message.length);
			this.length = needed;
		}

		private void releaseSpare() {
			if (this.length < this.bytes.length - this.bytes.length / 8) {
				this.bytes = Arrays.copyOf(this.bytes, this.length);
			}
		}

	}

}
