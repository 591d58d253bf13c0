package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import io.clusterboot.testsupport.Project;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application that the build has packaged, and the ways to start it.
 */
enum Application {

	SAMPLE("sample-app", "-Xmx128m"), LIGHTHOUSE("lighthouse", "-Xmx64m");

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private static final Path EXTRACTED = Path.of("target", "extracted").toAbsolutePath();

	private static final FileMutex extraction = new FileMutex(EXTRACTED.resolve("lock"));

	private final String module;

	private final String heap;

	Application(String module, String heap) {
		this.module = module;
		this.heap = heap;
	}

	/** Creates a node that starts from the executable jar. */
	ClusterProcess packed(String name) {
		return new ClusterProcess(name, jar(), List.of(this.heap));
	}

	/**
	 * Creates a node that starts from the extracted jar with a class archive, which takes
	 * half the time. The first call after a build prepares both, for all JVMs.
	 */
	ClusterProcess extracted(String name) {
		Path directory = EXTRACTED.resolve(this.module);
		Path jar = directory.resolve(this.module + ".jar");
		Path archive = directory.resolve("classes.jsa");
		Path stamp = directory.resolve("built-" + checksum());
		extraction.run(() -> {
			if (!Files.exists(stamp)) {
				prepare(jar, archive, stamp);
			}
		});
		return new ClusterProcess(name, jar, List.of(this.heap, "-XX:SharedArchiveFile=" + archive));
	}

	/** Each build gives the jar the same time of modification. */
	private int checksum() {
		try (ZipFile zip = new ZipFile(jar().toFile())) {
			return zip.stream().map(ZipEntry::getCrc).toList().hashCode();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void prepare(Path jar, Path archive, Path stamp) {
		try {
			FileSystemUtils.deleteRecursively(jar.getParent());
			ClusterProcess.command(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
					"-Djarmode=tools", "-jar", jar().toString(), "extract", "--destination",
					jar.getParent().toString());
			runOnce(new ClusterProcess("archive-" + this.module, jar, List.of("-XX:ArchiveClassesAtExit=" + archive)));
			Files.createFile(stamp);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Runs a cluster of one node, which writes the classes that it used when it ends. */
	static void runOnce(ClusterProcess node) {
		try (Fleet fleet = new Fleet(List.of(node))) {
			node.withSeeds(fleet.nodes()).with("--clusterboot.shutdown-delay=0s");
			fleet.startAndAgree();
			node.signal("TERM");
			assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).isPresent();
		}
	}

	private Path jar() {
		Path jar = Project.module(this.module).resolve("target/" + this.module + ".jar");
		if (!Files.exists(jar)) {
			throw new IllegalStateException(jar + " does not exist. Build it with: mvn package -DskipTests");
		}
		return jar;
	}

}
