package io.clusterboot.benchmarks.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Baseline}. */
class BaselineTests {

	@Test
	void replacesOnlyTheModulesOfClusterBoot(@TempDir Path root, @TempDir Path directory) throws IOException {
		Path jar = write(root.resolve("benchmarks.jar"), "application");
		write(root.resolve("lib/cluster-core-0.2.0-SNAPSHOT.jar"), "own");
		write(root.resolve("lib/netty-4.2.jar"), "library");
		write(root.resolve("other/cluster-core/target/cluster-core-0.1.0-tests.jar"), "tests");
		write(root.resolve("other/cluster-core/target/cluster-core-0.1.0.jar"), "released");
		write(jar.resolveSibling("lib/cluster-spring-0.2.0-SNAPSHOT.jar"), "present");
		write(root.resolve("other/modules/cluster-spring/target/cluster-spring-0.1.0.jar"), "in a folder");
		write(jar.resolveSibling("lib/cluster-caches-0.2.0-SNAPSHOT.jar"), "present");
		write(root.resolve("other/modules/features/cluster-caches/target/cluster-caches-0.1.0.jar"), "a feature");
		write(jar.resolveSibling("lib/cluster-entities-0.2.0-SNAPSHOT.jar"), "new");
		Path copy = Baseline.link(jar, root.resolve("other"), directory);
		assertThat(copy).hasContent("application");
		assertThat(copy.resolveSibling("lib/cluster-core-0.2.0-SNAPSHOT.jar")).hasContent("released");
		assertThat(copy.resolveSibling("lib/cluster-spring-0.2.0-SNAPSHOT.jar")).hasContent("in a folder");
		assertThat(copy.resolveSibling("lib/cluster-caches-0.2.0-SNAPSHOT.jar")).hasContent("a feature");
		assertThat(copy.resolveSibling("lib/cluster-entities-0.2.0-SNAPSHOT.jar")).doesNotExist();
		assertThat(copy.resolveSibling("lib/netty-4.2.jar")).hasContent("library");
	}

	private static Path write(Path file, String content) throws IOException {
		Files.createDirectories(file.getParent());
		return Files.writeString(file, content);
	}

}
