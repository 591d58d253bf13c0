package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the clusterctl of a {@link Build}. */
record Clusterctl(Build build) {

	/** Runs a command that must succeed. */
	void succeed(String arguments) {
		Result result = run(arguments);
		assertThat(result.exitCode()).as("%s clusterctl %s gives %s", this.build, arguments, result).isZero();
	}

	Result run(String arguments) {
		ProcessBuilder command = new ProcessBuilder(this.build.file("clusterctl/clusterctl").toString());
		command.command().addAll(List.of(arguments.split(" ")));
		command.environment().put("JAVA_HOME", System.getProperty("java.home"));
		command.environment().put("XDG_CACHE_HOME", this.build.file("clusterctl/target").toString());
		try {
			Process process = command.start();
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
			return new Result(process.onExit().join().exitValue(), output, errors);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	record Result(int exitCode, String output, String errors) {
	}

}
