package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Excludes the threads of all JVMs that use the same file. The system releases the lock
 * of a JVM that is killed. A JVM must have only one instance for a file.
 */
final class FileMutex {

	private final Path file;

	FileMutex(Path file) {
		this.file = file.toAbsolutePath();
	}

	/** Returns a file that all builds of this user on this machine share. */
	static Path sharedFile(String name) {
		return Path.of(System.getProperty("java.io.tmpdir"),
				"cluster-boot-%s-%s.lock".formatted(System.getProperty("user.name"), name));
	}

	/** Runs an action, which must not use this mutex. */
	synchronized void run(Runnable action) {
		try {
			Files.createDirectories(this.file.getParent());
			try (FileChannel channel = FileChannel.open(this.file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
					FileLock ignored = channel.lock()) {
				action.run();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
