package io.clusterboot.benchmarks.messaging;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.statistics.PairedRatio;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the {@link MessagingCommand} of this build and of another one in turn, each time
 * in a new process. Prints one line of JSON for each measure, with the ratio of the
 * rates.
 */
@Command(name = "messaging-ratio", description = "Compares the rates of messages with those of another build.",
		mixinStandardHelpOptions = true)
public final class MessagingRatioCommand implements Callable<Integer> {

	/** The same in all builds. */
	private static final String MAIN_CLASS = "io.clusterboot.benchmarks.BenchmarksMain";

	@Spec
	private @Nullable CommandSpec spec;

	@Option(names = "--baseline", required = true, description = "The benchmarks.jar of the other build.")
	private String baseline = "";

	@Option(names = "--rounds", defaultValue = "6",
			description = "How often each build runs. Defaults to ${DEFAULT-VALUE}.")
	private int rounds;

	@Option(names = "--seconds", defaultValue = "2",
			description = "The duration of each measure. Defaults to ${DEFAULT-VALUE}.")
	private int seconds;

	@Option(names = "--warmup", defaultValue = "4",
			description = "The warm-up in seconds before each measure. Defaults to ${DEFAULT-VALUE}.")
	private int warmup;

	private final Measurement measurement;

	MessagingRatioCommand() {
		this(MessagingRatioCommand::run);
	}

	MessagingRatioCommand(Measurement measurement) {
		this.measurement = measurement;
	}

	@Override
	public Integer call() throws IOException, InterruptedException {
		CommandSpec spec = Objects.requireNonNull(this.spec);
		if (this.rounds < PairedRatio.MIN_ROUNDS) {
			throw new ParameterException(spec.commandLine(), "--rounds must be at least " + PairedRatio.MIN_ROUNDS);
		}
		if (!Files.isRegularFile(Path.of(this.baseline))) {
			throw new ParameterException(spec.commandLine(), "--baseline is no file: " + this.baseline);
		}
		Build present = new Build(System.getProperty("java.class.path"), new LinkedHashMap<>());
		Build other = new Build(this.baseline, new LinkedHashMap<>());
		for (int round = 0; round < this.rounds; round++) {
			// neither build is always the first
			for (Build build : (round % 2 == 0) ? List.of(present, other) : List.of(other, present)) {
				measure(build);
			}
		}
		PrintWriter out = spec.commandLine().getOut();
		present.rates.forEach((measure, rates) -> {
			List<Long> others = Objects.requireNonNull(other.rates.get(measure), () -> "The baseline lacks " + measure);
			out.println(JsonMapper.shared()
				.writeValueAsString(new Result(measure, PairedRatio.of(rates, others), rates, others)));
		});
		out.flush();
		return 0;
	}

	private void measure(Build build) throws IOException, InterruptedException {
		String output = this.measurement.run(build.classPath, List.of("messaging", "--system", "clusterboot",
				"--seconds", String.valueOf(this.seconds), "--warmup", String.valueOf(this.warmup)));
		for (String line : output.lines().filter((text) -> text.startsWith("{")).toList()) {
			JsonNode result = JsonMapper.shared().readTree(line);
			build.rates.computeIfAbsent(result.required("measure").asString(), (measure) -> new ArrayList<>())
				.add(result.required("perSecond").asLong());
		}
	}

	private static String run(String classPath, List<String> arguments) throws IOException, InterruptedException {
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		List<String> command = Stream.concat(Stream.of(java, "-cp", classPath, MAIN_CLASS), arguments.stream())
			.toList();
		Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
		try {
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			if (process.waitFor() != 0) {
				throw new IOException("The benchmark of " + classPath + " ended with code " + process.exitValue());
			}
			return output;
		}
		finally {
			process.destroy();
		}
	}

	/** Runs a command of a build. */
	@FunctionalInterface
	interface Measurement {

		/** Returns the output of the command. */
		String run(String classPath, List<String> arguments) throws IOException, InterruptedException;

	}

	private record Build(String classPath, Map<String, List<Long>> rates) {
	}

	/** One line of the output. */
	record Result(String measure, PairedRatio ratio, List<Long> perSecond, List<Long> baselinePerSecond) {
	}

}
