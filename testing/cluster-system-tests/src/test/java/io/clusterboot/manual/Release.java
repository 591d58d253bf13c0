package io.clusterboot.manual;

import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

import io.clusterboot.testsupport.Project;

import org.springframework.util.function.ThrowingSupplier;

/**
 * The release with which {@code .ci/released} compares this build.
 */
public final class Release {

	private static final String SCRIPT = ThrowingSupplier
		.of(() -> Files.readString(Project.ROOT.resolve(".ci/released")))
		.get();

	public static final String VERSION = constant("VERSION");

	static final String COMMIT = constant("COMMIT");

	/** A milestone of Cluster Boot, with or without its version. */
	private static final Pattern MILESTONE = Pattern.compile("(?<![\\w.-])(?:0\\.1\\.0-)?M\\d+\\b");

	private Release() {
	}

	private static String constant(String name) {
		return Pattern.compile("(?m)^readonly " + name + "=(\\S+)$")
			.matcher(SCRIPT)
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
	}

	/** Returns the lines of a changelog above the section of the release. */
	public static List<String> changesSince(String changelog) {
		return changelog.lines().takeWhile((line) -> !line.startsWith("## [" + VERSION + "]")).toList();
	}

	static boolean isAnotherNamedIn(String text) {
		return MILESTONE.matcher(text).results().anyMatch((name) -> !VERSION.endsWith(name.group()));
	}

}
