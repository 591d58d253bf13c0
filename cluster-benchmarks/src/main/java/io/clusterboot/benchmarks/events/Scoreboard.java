package io.clusterboot.benchmarks.events;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Shared memory in which the subscribers report to the publisher. Thus no system carries
 * acknowledgements of the benchmark, and all have the same flow control. Each subscriber
 * writes only its own section.
 */
final class Scoreboard {

	static final int SUBSCRIBERS = 4;

	private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

	private static final int PROGRESS = 0;

	private static final int FAULTS = 1;

	private static final int ARRIVALS = 2;

	/** Keeps the sections in different cache lines. */
	private static final int PADDING = 16;

	private final ByteBuffer memory;

	private final int sectionBytes;

	Scoreboard(ByteBuffer memory) {
		this.memory = memory;
		this.sectionBytes = memory.capacity() / SUBSCRIBERS;
	}

	/** Returns the size of the memory for a number of timed messages in a round. */
	static int bytes(int timedMessages) {
		return SUBSCRIBERS * (ARRIVALS + timedMessages + PADDING) * Long.BYTES;
	}

	static Scoreboard map(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
			return new Scoreboard(channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size()));
		}
	}

	/** Returns the time by the clock that all processes of the machine share. */
	static long nowMicros() {
		return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
	}

	void setProgress(int subscriber, long nextSequence) {
		set(subscriber, PROGRESS, nextSequence);
	}

	void setFaults(int subscriber, long faults) {
		set(subscriber, FAULTS, faults);
	}

	void setArrival(int subscriber, int index, long micros) {
		set(subscriber, ARRIVALS + index, micros);
	}

	/** Returns the sequence number that the slowest subscriber expects next. */
	long progress() {
		return all(PROGRESS).min().orElseThrow();
	}

	/** Returns how often subscribers have received another message than the next. */
	long faults() {
		return all(FAULTS).sum();
	}

	/** Returns when a timed message of this round reached its last listener. */
	long lastArrivalMicros(int index) {
		return all(ARRIVALS + index).max().orElseThrow();
	}

	private void set(int subscriber, int slot, long value) {
		LONGS.setRelease(this.memory, offset(subscriber, slot), value);
	}

	private LongStream all(int slot) {
		return IntStream.range(0, SUBSCRIBERS)
			.mapToLong((subscriber) -> (long) LONGS.getAcquire(this.memory, offset(subscriber, slot)));
	}

	private int offset(int subscriber, int slot) {
		return subscriber * this.sectionBytes + slot * Long.BYTES;
	}

}
