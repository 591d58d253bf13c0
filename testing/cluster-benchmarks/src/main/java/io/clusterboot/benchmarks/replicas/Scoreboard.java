package io.clusterboot.benchmarks.replicas;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.benchmarks.local.Members;

/**
 * Memory that the replicas of a system share. Each listener has a row with the number and
 * the time of its last item, so it reports without a message. On Linux, all processes
 * have the same {@link System#nanoTime()}.
 */
final class Scoreboard {

	/** The row of the listener for messages. A listener for events has its replica's. */
	static final int MESSAGES = 3;

	private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

	/** Rows do not share a cache line. */
	private static final int ROW_BYTES = 128;

	private static final long OUT_OF_ORDER = -1;

	private static final long POLL_NANOS = 500_000;

	private final ByteBuffer memory;

	Scoreboard(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE)) {
			this.memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, (MESSAGES + 1L) * ROW_BYTES);
		}
	}

	/** Records an item. Their counts begin with 1. */
	void onItem(int row, Item item) {
		this.memory.putLong(row * ROW_BYTES + Long.BYTES, System.nanoTime());
		LONGS.setRelease(this.memory, row * ROW_BYTES, (item.count() == count(row) + 1) ? item.count() : OUT_OF_ORDER);
	}

	/** Waits until listeners have an item, and returns the time of the last arrival. */
	long await(List<Integer> rows, long count) {
		long start = System.nanoTime();
		long last = Long.MIN_VALUE;
		for (int row : rows) {
			for (long seen = count(row); seen < count || seen == OUT_OF_ORDER; seen = count(row)) {
				if (seen == OUT_OF_ORDER || System.nanoTime() - start > Members.TIMEOUT.toNanos()) {
					throw new IllegalStateException("An item up to " + count + " was lost, repeated or reordered");
				}
				LockSupport.parkNanos(POLL_NANOS);
			}
			last = Math.max(last, this.memory.getLong(row * ROW_BYTES + Long.BYTES));
		}
		return last;
	}

	private long count(int row) {
		return (long) LONGS.getAcquire(this.memory, row * ROW_BYTES);
	}

}
