package io.clusterboot.system;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.system.History.Work;
import org.jspecify.annotations.Nullable;

/**
 * The file to which all replicas append their work. Each line is one system call, so
 * lines do not mix and survive {@code kill -9}. The last line of a piece of work tells
 * how long it has certainly lasted.
 */
final class Journal {

	private static final String NONE = "-";

	private final Path file;

	private final AtomicLong count = new AtomicLong();

	private final Map<String, Work> work = new LinkedHashMap<>();

	private final AppendedLines lines;

	Journal(Path file) {
		this.file = file;
		this.lines = new AppendedLines(file);
	}

	/** Records that this process begins a hold of a lock, or a run with a due time. */
	Entry begin(String key, long token, @Nullable Instant due) {
		Entry entry = new Entry("%d %d %s %d %s %s".formatted(ProcessHandle.current().pid(),
				this.count.incrementAndGet(), key, token, (due != null) ? due : NONE, Instant.now()));
		entry.write();
		return entry;
	}

	/** Returns the work of all processes. */
	synchronized List<Work> read() {
		this.lines.read()
			.map((line) -> line.split(" "))
			.forEach((fields) -> this.work.put(fields[0] + " " + fields[1] + " " + fields[5], work(fields)));
		return List.copyOf(this.work.values());
	}

	private static Work work(String[] fields) {
		return new Work(fields[2], Long.parseLong(fields[0]), Long.parseLong(fields[3]), time(fields[4]),
				Instant.parse(fields[5]), Instant.parse(fields[6]), time(fields[7]));
	}

	private static @Nullable Instant time(String field) {
		return field.equals(NONE) ? null : Instant.parse(field);
	}

	/** A piece of work in progress. */
	final class Entry {

		private final String identity;

		private String interrupted = NONE;

		private Entry(String identity) {
			this.identity = identity;
		}

		void onInterrupt() {
			this.interrupted = Instant.now().toString();
			write();
		}

		/** Records that the work still goes on, like a write to a guarded resource. */
		void write() {
			String line = this.identity + " " + Instant.now() + " " + this.interrupted + "\n";
			// An interrupt would close a channel, but not this stream.
			try (FileOutputStream out = new FileOutputStream(Journal.this.file.toFile(), true)) {
				out.write(line.getBytes(StandardCharsets.US_ASCII));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
