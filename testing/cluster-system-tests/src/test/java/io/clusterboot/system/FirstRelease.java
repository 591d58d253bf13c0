package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What 0.1.0-M1 has shown and stored. The files were recorded from a build of its commit,
 * so they never change.
 */
final class FirstRelease {

	private static final Path RECORDS = Path.of("src/test/resources/439da3da");

	private FirstRelease() {
	}

	/** Returns the lines of a listing. */
	static Set<String> listing(String name) {
		Set<String> lines = text(name + ".txt").lines().collect(Collectors.toCollection(TreeSet::new));
		assertThat(lines).as("listing %s", name).isNotEmpty();
		return lines;
	}

	static String text(String file) {
		try {
			return Files.readString(RECORDS.resolve(file));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Asserts that the present build has each line of a listing. */
	static void assertNoneIsLost(String name, Set<String> present) {
		Set<String> lost = listing(name);
		lost.removeAll(present);
		assertThat(lost).as("lines of %s/%s.txt that are removed or changed", RECORDS, name).isEmpty();
	}

}
