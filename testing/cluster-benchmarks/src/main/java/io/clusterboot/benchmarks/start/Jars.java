package io.clusterboot.benchmarks.start;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.local.ReportingProcess;
import io.clusterboot.benchmarks.start.Variant.Build;
import org.jspecify.annotations.Nullable;

/**
 * The jars of the application, either as built or extracted as Spring Boot recommends for
 * production.
 *
 * @param byBuild the jars to start
 */
record Jars(Map<Build, Path> byBuild) {

	/**
	 * Finds the jars of the build.
	 * @param directory the output folder of the build
	 * @param baseline the output folder of another build, or null
	 * @return the jars
	 * @throws IOException if a jar is missing
	 */
	static Jars packed(Path directory, @Nullable Path baseline) throws IOException {
		Map<Build, Path> byBuild = new EnumMap<>(Build.class);
		byBuild.put(Build.PLAIN, find(directory, "plain"));
		byBuild.put(Build.STARTER, find(directory, "starter"));
		if (baseline != null) {
			byBuild.put(Build.BASELINE, find(baseline, "starter"));
		}
		return new Jars(byBuild);
	}

	private static Path find(Path directory, String classifier) throws IOException {
		Path jar = directory.resolve("application-start-" + classifier + ".jar");
		if (!Files.isReadable(jar)) {
			throw new IOException(jar + " is missing. Build the module testing/cluster-benchmarks/application-start");
		}
		return jar;
	}

	/**
	 * Returns the variants that these jars can start.
	 * @return the variants
	 */
	List<Variant> variants() {
		return Stream.of(Variant.values()).filter((variant) -> this.byBuild.containsKey(variant.build())).toList();
	}

	/**
	 * Extracts the jars.
	 * @param directory the empty target folder
	 * @return the extracted jars
	 * @throws IOException if the extraction failed
	 * @throws InterruptedException if the thread was interrupted
	 */
	Jars extract(Path directory) throws IOException, InterruptedException {
		Map<Build, Path> extracted = new EnumMap<>(Build.class);
		for (Map.Entry<Build, Path> entry : this.byBuild.entrySet()) {
			Path target = directory.resolve(entry.getKey().name());
			run(List.of(ReportingProcess.JAVA, "-Djarmode=tools", "-jar", entry.getValue().toString(), "extract",
					"--destination", target.toString()));
			extracted.put(entry.getKey(), target.resolve(entry.getValue().getFileName()));
		}
		return new Jars(extracted);
	}

	private static void run(List<String> command) throws IOException, InterruptedException {
		int exit = new ProcessBuilder(command).redirectError(Redirect.INHERIT)
			.redirectOutput(Redirect.DISCARD)
			.start()
			.waitFor();
		if (exit != 0) {
			throw new IOException("Exit code " + exit + " of " + command);
		}
	}

	/**
	 * Returns the jar to start.
	 * @param variant the variant
	 * @return the jar
	 */
	Path of(Variant variant) {
		return Objects.requireNonNull(this.byBuild.get(variant.build()));
	}

	/**
	 * Returns the output folder of the build, relative to the jar of the benchmarks.
	 * @return the directory
	 */
	static Path nextToThisJar() {
		try {
			Path here = Path.of(Jars.class.getProtectionDomain().getCodeSource().getLocation().toURI());
			return here.resolveSibling("../application-start/target").normalize();
		}
		catch (URISyntaxException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
