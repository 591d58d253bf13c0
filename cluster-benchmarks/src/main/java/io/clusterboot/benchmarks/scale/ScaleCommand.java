package io.clusterboot.benchmarks.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Draws charts from results of the simulator scenario {@code scale}, and prints them as a
 * table.
 */
@Command(name = "scale", description = "Draws charts from results of the simulator scenario 'scale'.",
		mixinStandardHelpOptions = true)
public final class ScaleCommand extends BenchmarkCommand {

	@Option(names = "--results", required = true, paramLabel = "FILE",
			description = "The output of 'run scale --json' of the simulator, one line for each run.")
	private Path results = Path.of("");

	@Option(names = "--into", required = true, paramLabel = "FOLDER",
			description = "The folder whose subfolder 'charts' receives the files scale-*.svg.")
	private Path into = Path.of("");

	ScaleCommand() {
	}

	@Override
	public Integer call() {
		ScaleResults all = new ScaleResults(read());
		all.draw(this.into.resolve("charts"));
		commandLine().getOut().println(all.table());
		commandLine().getOut().flush();
		return 0;
	}

	private List<ScaleRun> read() {
		try (Stream<String> lines = Files.lines(this.results)) {
			return lines.filter((line) -> !line.isBlank())
				.map(JsonMapper.shared()::readTree)
				.map(ScaleRun::of)
				.toList();
		}
		catch (IOException | JacksonException | IllegalArgumentException ex) {
			throw new ParameterException(commandLine(), this.results + ": " + ex.getMessage(), ex);
		}
	}

}
