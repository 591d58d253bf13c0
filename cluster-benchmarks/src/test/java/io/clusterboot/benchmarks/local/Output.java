package io.clusterboot.benchmarks.local;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs a command, and reads its lines of JSON. */
public final class Output {

	private Output() {
	}

	/** Returns the lines that have a field. */
	public static List<JsonNode> of(BenchmarkCommand command, String field, String... arguments) {
		StringWriter out = new StringWriter();
		assertThat(new CommandLine(command).setOut(new PrintWriter(out)).execute(arguments)).isZero();
		return out.toString().lines().map(JsonMapper.shared()::readTree).filter((line) -> line.has(field)).toList();
	}

}
