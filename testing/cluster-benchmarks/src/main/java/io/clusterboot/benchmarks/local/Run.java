package io.clusterboot.benchmarks.local;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.sun.management.OperatingSystemMXBean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * The first line of the raw results of a command.
 *
 * @param command the command with its options, except for those that name files
 * @param time when the first result was taken
 * @param load the load average at that time; null if it was not recorded
 * @param machine the processor, memory, operating system and JVM
 * @param versions the versions of the measured libraries
 */
public record Run(String command, String time, @Nullable Double load, String machine, Map<String, String> versions) {

	private static final Pattern LIBRARY = Pattern
		.compile("(cluster-core|pekko-cluster|scalecube-cluster|hazelcast|lettuce-core|caffeine|spring-boot"
				+ "|eureka-core)(?:_[\\d.]+)?-(\\d.*)\\.jar");

	static Run of(CommandLine commandLine) throws IOException {
		String options = commandLine.getParseResult()
			.matchedOptionsSet()
			.stream()
			.filter((option) -> option.type() != Path.class)
			.map((option) -> " " + option.longestName()
					+ (option.typeInfo().isBoolean() ? "" : "=" + String.join(",", option.stringValues())))
			.collect(Collectors.joining());
		String parameters = commandLine.getParseResult()
			.matchedPositionals()
			.stream()
			.map((parameter) -> " " + String.join(" ", parameter.stringValues()))
			.collect(Collectors.joining());
		OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
		String machine = String.format(Locale.ROOT, "%s with %d cores, %.0f GiB, %s and Java %s",
				entry("/proc/cpuinfo", "model name", system.getArch()), system.getAvailableProcessors(),
				system.getTotalMemorySize() / (double) (1 << 30),
				entry("/etc/os-release", "PRETTY_NAME", system.getName()), System.getProperty("java.version"));
		return new Run(commandLine.getCommandName() + parameters + options,
				Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
				Math.round(system.getSystemLoadAverage() * 10) / 10.0, machine, libraries());
	}

	/** Reads a line of the form {@code key: value} or {@code key="value"}. */
	private static String entry(String file, String key, String otherwise) throws IOException {
		List<String> lines = Files.exists(Path.of(file)) ? Files.readAllLines(Path.of(file)) : List.of();
		return lines.stream()
			.filter((line) -> line.startsWith(key))
			.map((line) -> line.replaceAll("^[^:=]*[:=]\\s*|\"", ""))
			.findFirst()
			.orElse(otherwise);
	}

	private static Map<String, String> libraries() throws IOException {
		Map<String, String> versions = new TreeMap<>();
		for (Path directory : List.of(Build.libraries(), Build.scaleCubeLibraries(),
				Build.discoveryLibraries("registry"))) {
			if (Files.isDirectory(directory)) {
				try (Stream<Path> jars = Files.list(directory)) {
					jars.map((jar) -> LIBRARY.matcher(jar.getFileName().toString()))
						.filter(Matcher::matches)
						.forEach((name) -> versions.put(name.group(1), name.group(2)));
				}
			}
		}
		return versions;
	}

}
