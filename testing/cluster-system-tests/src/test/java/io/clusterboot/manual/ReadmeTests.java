package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the examples in the README and the docs are copies of tested sources, with
 * the imports that they need.
 */
class ReadmeTests {

	private static final Path ROOT = Project.ROOT;

	private static final Pattern SNIPPET = Pattern.compile("<!-- tested: (\\S+) -->\n```\\w+\n(.*?)```",
			Pattern.DOTALL);

	private static final Pattern CODE = Pattern.compile("```(java|xml|yaml)\n");

	private static final Pattern UNTESTED_JAVA = Pattern.compile("(?<!-->\n)```java\n.*");

	private static final Pattern HEADER = Pattern.compile("\\A(package .*\n|import .*\n|\n)*");

	private static final Pattern IMPORT = Pattern.compile("(?m)^import .*\\.(\\w+);$");

	private static final Pattern NOT_CODE = Pattern.compile("\"\"\"[^\"]*\"\"\"|\"[^\"\n]*\"|//.*|/\\*(?s:.*?)\\*/");

	private final String readme = read(ROOT.resolve("README.md"));

	@Test
	void examplesOfTheReadmeAreInTheSources() {
		assertThat(SNIPPET.matcher(this.readme).results()).hasSameSizeAs(CODE.matcher(this.readme).results().toList())
			.allSatisfy(ReadmeTests::assertIsInItsSource);
	}

	@Test
	void examplesOfTheDocsAreInTheSources() throws IOException {
		try (Stream<Path> pages = Project.pages().stream()) {
			pages.filter((page) -> page.toString().endsWith(".md"))
				.flatMap((page) -> SNIPPET.matcher(read(page)).results())
				.forEach(ReadmeTests::assertIsInItsSource);
		}
	}

	@Test
	void eachExampleInJavaNamesItsSource() {
		assertThat(Project.pages()).filteredOn((page) -> !page.startsWith(Project.ROOT.resolve("docs/internals")))
			.isNotEmpty()
			.allSatisfy((page) -> assertThat(UNTESTED_JAVA.matcher(read(page)).results().map(MatchResult::group))
				.as("examples without <!-- tested: path --> in %s", page)
				.isEmpty());
	}

	@Test
	void readmeNamesTheCurrentVersion() {
		Matcher matcher = Pattern.compile("<version>([^<]+)</version>").matcher(this.readme);
		assertThat(matcher.find()).isTrue();
		assertThat(read(ROOT.resolve("pom.xml")))
			.contains("<artifactId>cluster-parent</artifactId>\n\t<version>%s</version>".formatted(matcher.group(1)));
	}

	private static void assertIsInItsSource(MatchResult snippet) {
		String source = read(ROOT.resolve(snippet.group(1)));
		String example = snippet.group(2);
		String body = HEADER.matcher(example).replaceFirst("");
		assertThat(normalized(source)).as(snippet.group(1)).contains(normalized(body));
		String code = NOT_CODE.matcher(body).replaceAll("");
		assertThat(IMPORT.matcher(example).results().map(MatchResult::group)).as("imports from %s", snippet.group(1))
			.containsExactlyElementsOf(IMPORT.matcher(source)
				.results()
				.filter((line) -> Pattern.compile("(?<![\\w.])" + line.group(1) + "\\b").matcher(code).find())
				.map(MatchResult::group)
				.toList());
	}

	private static String normalized(String text) {
		return text.lines().map(String::strip).reduce("", (left, right) -> left + right + "\n");
	}

	private static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
