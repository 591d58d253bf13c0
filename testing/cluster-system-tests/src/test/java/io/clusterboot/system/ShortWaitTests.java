package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finds the common ways in which a test without a tag limits a wait to some seconds. It
 * reads formatted sources, and sees neither constants nor timeouts of the product.
 */
class ShortWaitTests {

	private static final Pattern TAG = Pattern.compile("\t*@Tag\\(\"(slow|long)\"\\)");

	private static final Pattern SHORT_WAIT = Pattern
		.compile("(atMost|succeedsWithin)\\((Duration.of(Millis|Seconds)\\()?\\d"
				+ "|\\.(get|poll|await|orTimeout)\\([\\d_]+, TimeUnit.(MILLI)?SECONDS\\)(?!\\)\\.is(False|Null))"
				+ "|nanoTime\\(\\).*isLessThan\\(Duration|@Timeout\\(\\d+\\)");

	@Test
	void noTestWithoutATagHasAShortWait() throws IOException {
		List<String> found = new ArrayList<>();
		for (Path test : tests()) {
			shortWaits(Files.readAllLines(test)).forEach((line) -> found.add(test.getFileName() + ": " + line));
		}
		assertThat(found).as("Wait for Patience.LIMIT, or add the tag slow to a test that is about real time")
			.isEmpty();
	}

	@Test
	void onlyTaggedCodeMayHaveAShortWait() {
		String wait = "await().atMost" + "(Duration.ofSeconds(5));";
		assertThat(shortWaits(List.of("\t@Tag(\"slow\")", "\t\t" + wait, "\t}", "\t\t" + wait))).containsExactly(wait);
		assertThat(shortWaits(List.of("@Tag(\"slow\")", "@Tag(\"patient\")", wait))).containsExactly(wait);
	}

	private static List<Path> tests() throws IOException {
		List<Path> tests = new ArrayList<>();
		for (Path module : Project.modules()) {
			// a plain build has no benchmarks
			if (!module.endsWith("cluster-benchmarks")) {
				Path sources = module.resolve("src/test/java");
				try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty()) {
					files.filter((file) -> file.toString().endsWith("Tests.java")).forEach(tests::add);
				}
			}
		}
		assertThat(tests).isNotEmpty();
		return tests;
	}

	/** Skips a tagged class or method up to the brace at the indentation of its tag. */
	private static List<String> shortWaits(List<String> lines) {
		List<String> found = new ArrayList<>();
		String endOfTagged = null;
		for (String line : lines) {
			if (line.strip().equals("@Tag(\"patient\")")) {
				endOfTagged = null;
			}
			else if (endOfTagged != null) {
				endOfTagged = line.equals(endOfTagged) ? null : endOfTagged;
			}
			else if (TAG.matcher(line).matches()) {
				endOfTagged = line.substring(0, line.indexOf('@')) + "}";
			}
			else if (SHORT_WAIT.matcher(line).find()) {
				found.add(line.strip());
			}
		}
		return found;
	}

}
