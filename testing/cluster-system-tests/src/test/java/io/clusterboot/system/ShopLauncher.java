package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

import org.springframework.util.FileSystemUtils;
import org.springframework.web.util.UriUtils;

/**
 * The files from which the nodes of a {@link Shop} start with one {@link Build}: a jar
 * that names the class path, and a class archive, which saves a third of the processor
 * time of a start.
 */
final class ShopLauncher {

	private static final Path DIRECTORY = Path.of("target", "shop").toAbsolutePath();

	private static final String JAR = "shop.jar";

	private static final String ARCHIVE = "classes.jsa";

	private static final Map<Build, FileMutex> mutexes = new EnumMap<>(Build.class);

	static {
		for (Build build : Build.values()) {
			mutexes.put(build, new FileMutex(DIRECTORY.resolve(build + ".lock")));
		}
	}

	private ShopLauncher() {
	}

	/** Creates a node that starts with the build to which {@link #link} has linked it. */
	static ClusterProcess node(String name) {
		Path link = DIRECTORY.resolve(name);
		return new ClusterProcess(name, link.resolve(JAR),
				List.of("-Xmx128m", "-XX:SharedArchiveFile=" + link.resolve(ARCHIVE)));
	}

	/** Sets the build of a node. The first call prepares its files, for all JVMs. */
	static void link(ClusterProcess node, Build build) throws IOException {
		Path files = DIRECTORY.resolve(build.name());
		// The JVM ignores an archive if the time of a jar has changed.
		Path stamp = files.resolve("built-" + build.applicationClassPath()
			.stream()
			.map((jar) -> jar + " " + jar.toFile().lastModified())
			.toList()
			.hashCode());
		mutexes.get(build).run(() -> {
			if (!Files.exists(stamp)) {
				prepare(build, files, stamp);
			}
		});
		Path link = DIRECTORY.resolve(node.name());
		Files.deleteIfExists(link);
		Files.createSymbolicLink(link, files);
	}

	private static void prepare(Build build, Path files, Path stamp) {
		try {
			FileSystemUtils.deleteRecursively(files);
			Files.createDirectories(files);
			new JarOutputStream(Files.newOutputStream(files.resolve(JAR)), manifest(build, files)).close();
			ClusterProcess node = new ClusterProcess("archive-shop-" + build, files.resolve(JAR),
					List.of("-XX:ArchiveClassesAtExit=" + files.resolve(ARCHIVE)));
			Application.runOnce(new Shop(files).withoutDatabase(node));
			Files.createFile(stamp);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * The JVM archives the classes of a jar in the manifest only if its path is relative.
	 */
	private static Manifest manifest(Build build, Path files) {
		Manifest manifest = new Manifest();
		Attributes attributes = manifest.getMainAttributes();
		attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
		attributes.put(Attributes.Name.MAIN_CLASS, "com.example.shop.ShopApplication");
		attributes.put(Attributes.Name.CLASS_PATH,
				build.applicationClassPath()
					.stream()
					.map((jar) -> UriUtils.encodePath(files.relativize(jar).toString(), StandardCharsets.UTF_8))
					.collect(Collectors.joining(" ")));
		return manifest;
	}

}
