package io.clusterboot.benchmarks.local;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Combines the application of this build with the modules of another one.
 */
public final class Baseline {

	private Baseline() {
	}

	/**
	 * Copies the jar of the benchmarks. Its manifest names the libraries next to it, so
	 * those of the copy are links, to the other build for each module of Cluster Boot.
	 * @param jar the jar of the benchmarks
	 * @param checkout the other build
	 * @param directory where the copy goes
	 * @return the copy
	 * @throws IOException if a module of the other build has no jar
	 */
	public static Path link(Path jar, Path checkout, Path directory) throws IOException {
		Path links = Files.createDirectory(directory.resolve("lib"));
		try (DirectoryStream<Path> libraries = Files.newDirectoryStream(jar.toAbsolutePath().resolveSibling("lib"))) {
			for (Path library : libraries) {
				String name = library.getFileName().toString();
				Path target = name.startsWith("cluster-") ? find(checkout, name.replaceFirst("-\\d.*", "")) : library;
				if (target != null) {
					Files.createSymbolicLink(links.resolve(name), target.toAbsolutePath());
				}
			}
		}
		return Files.copy(jar, directory.resolve("benchmarks.jar"));
	}

	/** Returns null if the other build has the classes of that module in others. */
	private static @Nullable Path find(Path checkout, String module) throws IOException {
		for (String folder : List.of("", "modules", "modules/features")) {
			Path directory = checkout.resolve(folder).resolve(module);
			if (Files.isDirectory(directory)) {
				try (Stream<Path> files = Files.list(directory.resolve("target"))) {
					return files
						.filter((file) -> file.getFileName().toString().matches(module + "-[\\d.]+(-SNAPSHOT)?\\.jar"))
						.findFirst()
						.orElseThrow(() -> new IOException(checkout + " has no jar of " + module + ". Build it first"));
				}
			}
		}
		return null;
	}

}
