package io.clusterboot.benchmarks.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/**
 * A command that checks its options and prints and records its results.
 */
public abstract class BenchmarkCommand implements Callable<Integer> {

	@Spec
	private @Nullable CommandSpec spec;

	@Option(names = "--results", description = "A file for the raw results, one line of JSON each. It is replaced.")
	private @Nullable Path results;

	@Option(names = "--append", description = "Adds to the file of results instead of replacing it.")
	private boolean append;

	private boolean recording;

	protected final CommandLine commandLine() {
		return Objects.requireNonNull(this.spec).commandLine();
	}

	/** Ends the command with the message and its usage, unless the options are valid. */
	protected final void require(boolean valid, String message) {
		if (!valid) {
			throw new ParameterException(commandLine(), message);
		}
	}

	/** Prints a result as one line of JSON, and records it. */
	protected final synchronized void printJson(Object result) {
		PrintWriter out = commandLine().getOut();
		out.println(JsonMapper.shared().writeValueAsString(result));
		out.flush();
		record(result);
	}

	/**
	 * Writes a result to the file at once, so that a run that ends early is still of use.
	 * The first result follows a line that describes the {@link Run}.
	 */
	protected final synchronized void record(Object result) {
		if (this.results == null) {
			return;
		}
		try {
			if (!this.recording) {
				this.recording = true;
				Files.createDirectories(this.results.toAbsolutePath().getParent());
				Files.writeString(this.results, line(Run.of(commandLine())), StandardOpenOption.CREATE,
						this.append ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING);
			}
			Files.writeString(this.results, line(result), StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String line(Object value) {
		return JsonMapper.shared().writeValueAsString(value) + "\n";
	}

}
