package io.clusterboot.traffic;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An array with one number for each message, in a file that is mapped into memory. Its
 * entries survive if the process is killed.
 */
final class MappedIntArray {

	/** More entries than a fast machine sends messages in a test. The file is sparse. */
	static final int CAPACITY = 160_000_000;

	private final MappedByteBuffer entries;

	private MappedIntArray(MappedByteBuffer entries) {
		this.entries = entries;
	}

	static MappedIntArray open(Path file) {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE)) {
			return new MappedIntArray(channel.map(FileChannel.MapMode.READ_WRITE, 0, 4L * CAPACITY));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the entry of a message, which is initially 0. */
	int get(int message) {
		return this.entries.getInt(4 * message);
	}

	void set(int message, int entry) {
		this.entries.putInt(4 * message, entry);
	}

	/**
	 * Increments the entry of a message. Only one thread may call this method at a time.
	 */
	void increment(int message) {
		set(message, get(message) + 1);
	}

}
