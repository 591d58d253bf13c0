package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The two builds that {@code .ci/released} prepares, and their files.
 */
enum Build {

	RELEASED("target/released"), PRESENT(".");

	private static final String APPLICATION = "testing/cluster-system-tests/released-application";

	private static final Pattern MANAGED = Pattern
		.compile("<dependency>\\s*<groupId>io\\.clusterboot</groupId>\\s*<artifactId>(.+)</artifactId>");

	private static final Pattern VERSION = Pattern.compile("<version>(.+)</version>");

	/** A line of {@code mvn dependency:list}, unless only tests use the library. */
	private static final Pattern LIBRARY = Pattern.compile(":(compile|runtime|provided):(.+\\.jar)( \\(optional\\))?");

	private final Path root;

	Build(String directory) {
		this.root = Project.ROOT.resolve(directory).normalize();
	}

	/** Returns the build that has the jar with this URL. */
	static Build of(String url) {
		Path jar = Path.of(URI.create(url));
		return Stream.of(values()).filter((build) -> build.jars().contains(jar)).findAny().orElseThrow();
	}

	Build other() {
		return (this == RELEASED) ? PRESENT : RELEASED;
	}

	/** Returns the names of the published modules. */
	List<String> artifacts() {
		List<String> artifacts = MANAGED.matcher(bom()).results().map((match) -> match.group(1)).toList();
		assertThat(artifacts).as("artifacts of %s", this).isNotEmpty();
		return artifacts;
	}

	Path jar(String artifact) {
		String version = VERSION.matcher(bom()).results().findFirst().orElseThrow().group(1);
		return file(artifact + "/target/" + artifact + "-" + version + ".jar");
	}

	/** Returns the jars of all published modules. */
	List<Path> jars() {
		return artifacts().stream().map(this::jar).toList();
	}

	/** Returns all jars that the published modules may use, including optional ones. */
	List<Path> libraries() {
		return artifacts().stream().flatMap(this::libraries).map(Library::jar).distinct().toList();
	}

	/** Returns the jars against which an application with one artifact is compiled. */
	List<Path> broughtBy(String artifact) {
		return Stream
			.concat(Stream.of(jar(artifact)),
					libraries(artifact).filter((library) -> library.scope().equals("compile") && !library.optional())
						.map(Library::jar))
			.toList();
	}

	/**
	 * Returns the application as it was compiled against the release, and the libraries
	 * that Maven gives it in this build.
	 */
	List<Path> applicationClassPath() {
		return Stream
			.concat(Stream.of(RELEASED.file(APPLICATION + "/target/released-application.jar")),
					libraries(APPLICATION).map(Library::jar))
			.toList();
	}

	private Stream<Library> libraries(String module) {
		return LIBRARY.matcher(read(module + "/target/dependencies.txt"))
			.results()
			.map((match) -> new Library(Path.of(match.group(2)).normalize(), match.group(1), match.group(3) != null));
	}

	private String bom() {
		return read("cluster-bom/pom.xml");
	}

	String read(String name) {
		try {
			return Files.readString(file(name));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	Path file(String name) {
		Path file = Project.resolve(this.root, name);
		if (!Files.exists(file)) {
			throw new IllegalStateException(file + " does not exist. Run this test with .ci/released");
		}
		return file;
	}

	private record Library(Path jar, String scope, boolean optional) {
	}

}
