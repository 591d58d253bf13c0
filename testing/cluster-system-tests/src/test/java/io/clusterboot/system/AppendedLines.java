package io.clusterboot.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Follows a file to which other processes append lines. */
final class AppendedLines {

	private final Path file;

	private long bytesRead;

	AppendedLines(Path file) {
		this.file = file;
	}

	/** Returns the lines that were completed since the last call. */
	Stream<String> read() {
		try (InputStream in = Files.newInputStream(this.file)) {
			in.skipNBytes(this.bytesRead);
			String text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
			// A process may be in the middle of the last line.
			String lines = text.substring(0, text.lastIndexOf('\n') + 1);
			this.bytesRead += lines.length();
			return lines.lines();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
