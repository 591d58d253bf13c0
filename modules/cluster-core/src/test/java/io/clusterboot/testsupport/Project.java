package io.clusterboot.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the modules and the pages of this project, from the directory of any module.
 */
public final class Project {

	public static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
		.filter((directory) -> Files.isDirectory(directory.resolve(".mvn")))
		.findFirst()
		.orElseThrow();

	private static final List<String> FOLDERS = List.of("", "modules", "modules/features", "tools", "testing");

	private Project() {
	}

	/** Returns the directory of a module. */
	public static Path module(String name) {
		return resolve(ROOT, name);
	}

	/**
	 * Resolves a path in a checkout. If the path begins with the name of a module, it
	 * leads into the folder in which that checkout has the module.
	 */
	public static Path resolve(Path checkout, String path) {
		Path pom = Path.of(path).getName(0).resolve("pom.xml");
		return FOLDERS.stream()
			.map(checkout::resolve)
			.filter((folder) -> Files.exists(folder.resolve(pom)))
			.findFirst()
			.orElse(checkout)
			.resolve(path);
	}

	/** Returns the directories of the modules, except for those inside other modules. */
	public static List<Path> modules() {
		return FOLDERS.stream()
			.flatMap((folder) -> list(ROOT.resolve(folder)).stream())
			.filter((directory) -> Files.exists(directory.resolve("pom.xml")))
			.filter((directory) -> !FOLDERS.contains(ROOT.relativize(directory).toString()))
			.toList();
	}

	/**
	 * Returns the directories of the features, each of which an application may exclude.
	 */
	public static List<Path> features() {
		return modules().stream().filter((module) -> module.getParent().endsWith("modules/features")).toList();
	}

	/** Returns the directories of the modules that have sources for applications. */
	public static List<Path> libraries() {
		return modules().stream()
			.filter((module) -> module.startsWith(ROOT.resolve("modules"))
					|| module.endsWith("cluster-spring-boot-autoconfigure"))
			.filter((module) -> Files.isDirectory(module.resolve("src/main/java")))
			.toList();
	}

	/** Returns the pages below {@code docs}. */
	public static List<Path> pages() {
		return pages(ROOT.resolve("docs")).toList();
	}

	private static Stream<Path> pages(Path path) {
		// The build of the site leaves copies of the pages, and those of its libraries.
		if (Files.isDirectory(path) && !path.endsWith("docs/site")) {
			return list(path).stream().flatMap(Project::pages);
		}
		return Stream.of(path).filter((file) -> file.toString().endsWith(".md"));
	}

	private static List<Path> list(Path directory) {
		try (Stream<Path> entries = Files.list(directory)) {
			return entries.sorted().toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
