package io.clusterboot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each kind of page in the manual keeps its form.
 */
class ManualFormTests {

	private static final Path DOCS = Path.of("../..", "docs");

	private static final Pattern SECTION = Pattern.compile("(?m)^## (.*)$");

	private static final Pattern UNTESTED_JAVA = Pattern.compile("(?<!-->\n)```java\n.*");

	@ParameterizedTest
	@MethodSource("guides")
	void guideWarnsAtMostOnceAndLeadsOn(Path guide) throws IOException {
		assertThat(Files.readAllLines(guide)).filteredOn((line) -> line.startsWith("> [!")).hasSizeLessThan(2);
		assertThat(sections(guide)).endsWith("Next");
	}

	@ParameterizedTest
	@MethodSource("features")
	void pageOfAFeatureEndsWithItsLimits(Path page) throws IOException {
		assertThat(sections(page)).contains("The promise").endsWith("Limits");
	}

	@ParameterizedTest
	@MethodSource("references")
	void referencePageBeginsWithItsPurposeAndAnExample(Path page) throws IOException {
		String opening = SECTION.split(Files.readString(page), 2)[0];
		assertThat(opening).as("%s before its first section", page)
			.matches("(?s)# [^\\n]+\\n\\n(?!```)[^<|].+\\n *```.+");
	}

	@Test
	void onlyThePagesOnVersionsNameARelease() throws IOException {
		// Troubleshooting explains the log lines about nodes of a release.
		assertThat(pagesWith("0\\.1\\.0-M|first release")).containsOnly("upgrading.md", "upgrading-older.md",
				"versions.md", "troubleshooting.md");
	}

	@Test
	void onlyPagesOnCachesAndBucketsSayKeyAlone() throws IOException {
		assertThat(pagesWith("(?<!cache |bucket |routing |private |primary )\\bkeys?\\b")).isSubsetOf("caches.md",
				"rate-limits.md", "glossary.md", "guarantees.md", "troubleshooting.md", "upgrading.md");
	}

	@Test
	void noMemberIsCalledAHost() throws IOException {
		assertThat(pagesWith("\\b(host(ed|ing)|(members?|it) hosts?|that hosts|(each|new|old|other) hosts?)\\b"))
			.isEmpty();
	}

	@ParameterizedTest
	@MethodSource("pagesForUsers")
	void eachExampleInJavaNamesItsSource(Path page) throws IOException {
		assertThat(UNTESTED_JAVA.matcher(Files.readString(page)).results().map(MatchResult::group))
			.as("examples without <!-- tested: path --> in %s", page)
			.isEmpty();
	}

	/** Returns the names of the pages of the reference and concepts with such prose. */
	private static List<String> pagesWith(String regex) throws IOException {
		Pattern pattern = Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
		List<String> names = new ArrayList<>();
		for (Path page : Stream.concat(references().stream(), pages(DOCS.resolve("concepts")).stream()).toList()) {
			if (pattern.matcher(DocumentationTests.NOT_PROSE.matcher(Files.readString(page)).replaceAll("")).find()) {
				names.add(page.getFileName().toString());
			}
		}
		return names;
	}

	private static List<Path> references() throws IOException {
		return pages(DOCS.resolve("reference"));
	}

	private static List<Path> guides() throws IOException {
		return pages(DOCS.resolve("guides"));
	}

	private static List<Path> features() throws IOException {
		List<String> lookUp = List.of("clusterctl.md", "dashboard.md", "endpoint.md", "monitoring.md", "properties.md",
				"troubleshooting.md", "upgrading.md", "upgrading-older.md", "versions.md");
		return references().stream().filter((page) -> !lookUp.contains(page.getFileName().toString())).toList();
	}

	private static List<Path> pagesForUsers() throws IOException {
		return pages(DOCS).stream().filter((page) -> !page.startsWith(DOCS.resolve("internals"))).toList();
	}

	private static List<Path> pages(Path directory) throws IOException {
		try (Stream<Path> files = Files.walk(directory)) {
			return files.filter((file) -> file.toString().endsWith(".md")).toList();
		}
	}

	private static List<String> sections(Path page) throws IOException {
		return SECTION.matcher(Files.readString(page)).results().map((heading) -> heading.group(1)).toList();
	}

}
