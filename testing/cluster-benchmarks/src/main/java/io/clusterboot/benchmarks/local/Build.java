package io.clusterboot.benchmarks.local;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/**
 * Finds what the build has written next to the classes or the jar of the benchmarks.
 */
public final class Build {

	private static final Path CODE = Path
		.of(URI.create(Build.class.getProtectionDomain().getCodeSource().getLocation().toString()));

	private Build() {
	}

	/**
	 * Returns the class path for ScaleCube, which needs other versions of Netty and
	 * Reactor. The benchmarks are packed anew in a directory, because the manifest of
	 * their jar names the usual versions.
	 */
	public static String scaleCubeClassPath(Path directory) throws IOException {
		if (!Files.isDirectory(scaleCubeLibraries())) {
			throw new IOException("The libraries of ScaleCube are missing in " + scaleCubeLibraries()
					+ ". Build them with mvn package -DskipTests -pl testing/cluster-benchmarks -am");
		}
		// an archive of classes needs a jar
		Path jar = directory.resolve("scalecube-node.jar");
		int status = ToolProvider.findFirst("jar")
			.orElseThrow()
			.run(System.out, System.err, "cf", jar.toString(), "-C", CODE.resolveSibling("classes").toString(), ".");
		if (status != 0) {
			throw new IOException(jar + " could not be written");
		}
		return jar + File.pathSeparator + scaleCubeLibraries() + File.separator + "*";
	}

	/** Returns the jar of the application that the command {@code fleet} runs. */
	public static Path fleetApplication() {
		return CODE.resolveSibling("../fleet-application/target/fleet-application.jar").normalize();
	}

	/** Returns the folder of the applications that the command {@code discovery} runs. */
	public static Path discovery() {
		return CODE.resolveSibling("../discovery").normalize();
	}

	/** Returns the folder with the jars of one module below {@link #discovery()}. */
	public static Path discoveryLibraries(String module) {
		return discovery().resolve(module).resolve("target/lib");
	}

	static Path libraries() {
		return CODE.resolveSibling("lib");
	}

	static Path scaleCubeLibraries() {
		return CODE.resolveSibling("../scalecube/target/lib").normalize();
	}

}
