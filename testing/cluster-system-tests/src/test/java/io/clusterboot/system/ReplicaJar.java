package io.clusterboot.system;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Packages {@link Replica} from the class path of the tests. It copies the modules of
 * this project, so that a build may replace them while replicas restart. A class archive
 * halves the time of a start. All tests with the same class path share the result.
 */
final class ReplicaJar {

	private static final Path ROOT = Path.of("target", "replica").toAbsolutePath();

	private final Path directory;

	private ReplicaJar(Path directory) {
		this.directory = directory;
	}

	static synchronized ReplicaJar prepare() throws IOException {
		List<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !entry.isEmpty())
			.map((entry) -> Path.of(entry).toAbsolutePath().normalize())
			.filter(Files::exists)
			.toList();
		ReplicaJar jar = new ReplicaJar(Files.createDirectories(ROOT).resolve(fingerprint(classPath)));
		try (FileChannel channel = FileChannel.open(ROOT.resolve("lock"), StandardOpenOption.CREATE,
				StandardOpenOption.WRITE); FileLock ignored = channel.lock()) {
			if (!Files.exists(jar.archive())) {
				jar.build(classPath);
			}
		}
		return jar;
	}

	private static String fingerprint(List<Path> classPath) throws IOException {
		StringBuilder text = new StringBuilder();
		for (Path entry : classPath) {
			try (Stream<Path> files = Files.walk(entry)) {
				files.forEach((file) -> text.append(file).append(file.toFile().lastModified()));
			}
		}
		return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
	}

	private void build(List<Path> classPath) throws IOException {
		FileSystemUtils.deleteRecursively(this.directory);
		Files.createDirectory(this.directory);
		List<String> jars = new ArrayList<>();
		for (Path entry : classPath) {
			boolean copies = entry.startsWith(Project.ROOT) || Files.isDirectory(entry);
			// The JVM archives only the classes of relative entries.
			jars.add(this.directory.relativize(copies ? copy(entry, jars.size()) : entry).toString());
		}
		Manifest manifest = new Manifest();
		manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
		manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Replica.class.getName());
		manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", jars));
		new JarOutputStream(Files.newOutputStream(path()), manifest).close();
		Application.runOnce(
				create("archive-replica", "-XX:ArchiveClassesAtExit=" + archive(), this.directory.resolve("journal")));
	}

	/** A class archive works only with jars. */
	private Path copy(Path entry, int index) throws IOException {
		Path copy = this.directory.resolve(index + ".jar");
		if (!Files.isDirectory(entry)) {
			return Files.copy(entry, copy);
		}
		int status = ToolProvider.findFirst("jar")
			.orElseThrow()
			.run(System.out, System.err, "-c0f", copy.toString(), "-C", entry.toString(), ".");
		assertThat(status).as("status of jar for %s", entry).isZero();
		return copy;
	}

	Path path() {
		return this.directory.resolve("replica.jar");
	}

	private Path archive() {
		return this.directory.resolve("classes.jsa");
	}

	/** Creates a replica. The name is used for its log and its own lock. */
	ClusterProcess create(String name, Path journal) {
		return create(name, "-XX:SharedArchiveFile=" + archive(), journal);
	}

	/** Creates a node of another application, which shares the class archive. */
	ClusterProcess create(String name, Class<?> application) {
		return new ClusterProcess(name, path(), List.of("-Xmx128m", "-XX:SharedArchiveFile=" + archive()))
			.withMainClass(application);
	}

	private ClusterProcess create(String name, String archiveOption, Path journal) {
		return new ClusterProcess(name, path(), List.of("-Xmx128m", archiveOption)).with("--spring.config.name=replica",
				"--replica.name=" + name, "--replica.journal=" + journal);
	}

}
