package io.clusterboot.benchmarks.workers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.IntSummaryStatistics;
import java.util.stream.IntStream;

/**
 * Receives the rows of an {@link Outbox} from all processes. It appends their numbers to
 * one file for each partition.
 *
 * @param directory the folder of the files
 */
record Broker(Path directory) {

	void append(int partition, int row) throws IOException {
		Files.write(file(partition), ByteBuffer.allocate(Integer.BYTES).putInt(row).array(), StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}

	int rows(int partition) {
		return (int) (file(partition).toFile().length() / Integer.BYTES);
	}

	/** Returns how many rows the partitions have. */
	IntSummaryStatistics rows() {
		return IntStream.range(0, Outbox.PARTITIONS).map(this::rows).summaryStatistics();
	}

	/** Fails if a row of a partition is repeated, missing or out of order. */
	void checkOrder(int partition) throws IOException {
		IntBuffer rows = ByteBuffer.wrap(Files.readAllBytes(file(partition))).asIntBuffer();
		for (int expected = 0; expected < rows.limit(); expected++) {
			if (rows.get(expected) != expected) {
				throw new IllegalStateException(
						"Partition " + partition + " has row " + rows.get(expected) + " in place of " + expected);
			}
		}
	}

	private Path file(int partition) {
		return this.directory.resolve("partition-" + partition);
	}

}
