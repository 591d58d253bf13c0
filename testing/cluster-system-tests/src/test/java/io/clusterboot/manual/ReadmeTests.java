package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

	private static final Pattern CODE = Pattern.compile("(?s)```(?:java|xml|yaml)\n(.*?)```");

	/** In the order of its examples. Comments would clutter the README as plain text. */
	private static final List<String> SOURCES_OF_THE_README = List.of("docs/getting-started.md",
			"testing/cluster-system-tests/src/test/resources/com/example/demo/application.yml",
			"testing/cluster-system-tests/src/test/java/com/example/demo/MemberLogger.java",
			"testing/cluster-application-tests/src/test/resources/com/example/shop/application.yml");

	private static final Pattern REFERENCE = Pattern.compile("\\[([^]]+)](?![(\\[])");

	private static final Pattern DEFINITION = Pattern.compile("(?m)^\\[(.+)]: .*");

	private static final Pattern UNTESTED_JAVA = Pattern.compile("(?<!-->\n)```java\n.*");

	private static final Pattern HEADER = Pattern.compile("\\A(package .*\n|import .*\n|\n)*");

	private static final Pattern IMPORT = Pattern.compile("(?m)^import .*\\.(\\w+);$");

	private static final Pattern NOT_CODE = Pattern.compile("\"\"\"[^\"]*\"\"\"|\"[^\"\n]*\"|//.*|/\\*(?s:.*?)\\*/");

	private final String readme = read(ROOT.resolve("README.md"));

	@Test
	void examplesOfTheReadmeAreInTheSources() {
		List<String> examples = CODE.matcher(this.readme).results().map((code) -> code.group(1)).toList();
		assertThat(examples).hasSameSizeAs(SOURCES_OF_THE_README);
		for (int i = 0; i < examples.size(); i++) {
			assertIsIn(SOURCES_OF_THE_README.get(i), examples.get(i));
		}
	}

	@Test
	void eachLinkOfTheReadmeIsDefinedAndEachDefinitionIsUsed() {
		String prose = DEFINITION.matcher(this.readme.replaceAll("(?s)```.*?```", "")).replaceAll("");
		assertThat(REFERENCE.matcher(prose).results().map((link) -> link.group(1).replaceAll("\\s+", " ")))
			.hasSameElementsAs(DEFINITION.matcher(this.readme).results().map((link) -> link.group(1)).toList());
	}

	@Test
	void examplesOfTheDocsAreInTheSources() throws IOException {
		try (Stream<Path> pages = Project.pages().stream()) {
			pages.filter((page) -> page.toString().endsWith(".md"))
				.flatMap((page) -> SNIPPET.matcher(read(page)).results())
				.forEach((snippet) -> assertIsIn(snippet.group(1), snippet.group(2)));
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

	private static void assertIsIn(String file, String example) {
		String source = read(ROOT.resolve(file));
		String body = HEADER.matcher(example).replaceFirst("");
		assertThat(normalized(source)).as(file).contains(normalized(body));
		String code = NOT_CODE.matcher(body).replaceAll("");
		assertThat(IMPORT.matcher(example).results().map(MatchResult::group)).as("imports from %s", file)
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
