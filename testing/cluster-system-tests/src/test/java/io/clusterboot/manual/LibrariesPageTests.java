package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.compatibility.SpringInternal;
import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that one page lists what is used of the internals of other libraries.
 */
class LibrariesPageTests {

	private static final Path ROOT = Project.ROOT;

	/** An internal package, Netty below gRPC, or the encoding of protobuf. */
	private static final Pattern INTERNAL = Pattern
		.compile("(?:import |\")(?:static )?(?!io\\.clusterboot)[a-z0-9.]+\\.(?:internal|impl)\\.[\\w.]+"
				+ "|\\.unsafe\\(\\)|import io\\.netty\\.handler\\.codec\\.http2\\.|new SslHandler"
				+ "|import com\\.google\\.protobuf\\.(?:Coded|Unsafe)");

	private static final Pattern NAME = Pattern.compile("`([A-Z]\\w+)`");

	private static final List<String> OF_LIBRARIES = List.of("SslHandler", "Lifecycle", "RegionFactoryInitiator",
			"JCacheRegionFactory", "JCacheAccessImpl", "UnsafeByteOperations");

	private static final List<String> OF_SPRING = Stream.of(SpringInternal.values()).map(Enum::name).toList();

	@Test
	void pageNamesEachUseOfAnInternal() throws IOException {
		List<String> users = new ArrayList<>();
		for (Path source : sources("src/main/java")) {
			if (INTERNAL.matcher(Files.readString(source)).find()) {
				users.add(className(source));
			}
		}
		assertThat(users).isNotEmpty();
		assertThat(namesInThePage()).containsAll(users).containsAll(OF_SPRING);
	}

	@Test
	void classesAndTestsOfThePageExist() throws IOException {
		List<String> known = new ArrayList<>(OF_LIBRARIES);
		known.addAll(OF_SPRING);
		known.add(getClass().getSimpleName());
		sources("src").forEach((source) -> known.add(className(source)));
		assertThat(namesInThePage()).filteredOn((name) -> !known.contains(name)).isEmpty();
	}

	private static List<String> namesInThePage() throws IOException {
		return NAME.matcher(Files.readString(ROOT.resolve("docs/internals/libraries.md")))
			.results()
			.map((name) -> name.group(1))
			.toList();
	}

	private static List<Path> sources(String directory) throws IOException {
		List<Path> sources = new ArrayList<>();
		for (Path module : Project.libraries()) {
			try (Stream<Path> files = Files.walk(module.resolve(directory))) {
				files.filter((file) -> file.toString().endsWith(".java")).forEach(sources::add);
			}
		}
		return sources;
	}

	private static String className(Path source) {
		return source.getFileName().toString().replace(".java", "");
	}

}
