package io.clusterboot.system;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Writes what {@link AppendedLines} reads. Each line is one system call, so it survives
 * {@code kill -9}, and the file has the order in which all happened.
 */
final class LineAppender {

	private static final long PROCESS = ProcessHandle.current().pid();

	private final FileOutputStream file;

	LineAppender(String file) throws IOException {
		this.file = new FileOutputStream(file, true);
	}

	/** Appends a line with the id of this process and a text. */
	void append(String text) {
		try {
			this.file.write((PROCESS + " " + text + "\n").getBytes(StandardCharsets.US_ASCII));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
