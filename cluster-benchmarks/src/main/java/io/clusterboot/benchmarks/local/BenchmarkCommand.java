package io.clusterboot.benchmarks.local;

import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/**
 * A command that checks its options and prints its results.
 */
public abstract class BenchmarkCommand implements Callable<Integer> {

	@Spec
	private @Nullable CommandSpec spec;

	protected final CommandLine commandLine() {
		return Objects.requireNonNull(this.spec).commandLine();
	}

	/** Ends the command with the message and its usage, unless the options are valid. */
	protected final void require(boolean valid, String message) {
		if (!valid) {
			throw new ParameterException(commandLine(), message);
		}
	}

	/** Prints a result as one line of JSON. */
	protected final void printJson(Object result) {
		PrintWriter out = commandLine().getOut();
		out.println(JsonMapper.shared().writeValueAsString(result));
		out.flush();
	}

}
