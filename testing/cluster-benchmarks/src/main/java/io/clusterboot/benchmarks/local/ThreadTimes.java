package io.clusterboot.benchmarks.local;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The processor time that each thread of some processes has used, as the scheduler of
 * Linux counts it in nanoseconds.
 *
 * @param threads the threads by their directory in {@code /proc}
 */
public record ThreadTimes(Map<Path, Usage> threads) {

	/** The names of HotSpot's compilers, collectors and housekeeping, without digits. */
	private static final Pattern JVM = Pattern.compile("C CompilerThre.*|Sweeper thread|GC Thread.*|G .*|VM .*"
			+ "|Service Thread|Monitor Deflati.*|Notification Th.*|Signal Dispatch.*");

	/** Reads the threads of processes, given their directories in {@code /proc}. */
	public static ThreadTimes of(List<Path> processes) throws IOException {
		Map<Path, Usage> threads = new HashMap<>();
		for (Path process : processes) {
			try (DirectoryStream<Path> tasks = Files.newDirectoryStream(process.resolve("task"))) {
				for (Path task : tasks) {
					read(task, threads);
				}
			}
		}
		return new ThreadTimes(threads);
	}

	private static void read(Path task, Map<Path, Usage> threads) throws IOException {
		try {
			String name = Files.readString(task.resolve("comm")).replaceAll("[\\d#]", "").strip();
			threads.put(task,
					new Usage(name, Long.parseLong(Files.readString(task.resolve("schedstat")).split(" ", 2)[0])));
		}
		catch (IOException ex) {
			// a thread may end at any time
			if (Files.exists(task)) {
				throw ex;
			}
		}
	}

	public static boolean belongsToJvm(String name) {
		return JVM.matcher(name).matches();
	}

	/**
	 * Returns the nanoseconds since an earlier reading by the name of the thread, without
	 * its digits. A thread that has ended in between is missing.
	 */
	public Map<String, Long> since(ThreadTimes earlier) {
		Map<String, Long> nanos = new TreeMap<>();
		this.threads.forEach((task, now) -> {
			Usage before = earlier.threads.get(task);
			nanos.merge(now.name(), now.nanos() - ((before != null) ? before.nanos() : 0), Long::sum);
		});
		return nanos;
	}

	public record Usage(String name, long nanos) {

	}

}
