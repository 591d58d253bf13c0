package io.clusterboot.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the examples in the README and the docs are copies of tested sources.
 */
class ReadmeTests {

	private static final Path ROOT = Path.of("..");

	private static final Pattern SNIPPET = Pattern.compile("<!-- tested: (\\S+) -->\n```\\w+\n(.*?)```",
			Pattern.DOTALL);

	private static final Pattern LINK = Pattern.compile("\\]\\(((?!http)[^)#]+)\\)");

	private final String readme = read(ROOT.resolve("README.md"));

	@Test
	void examplesOfTheReadmeAreInTheSources() {
		Map<String, String> snippets = new TreeMap<>();
		Matcher matcher = SNIPPET.matcher(this.readme);
		while (matcher.find()) {
			snippets.put(matcher.group(1), matcher.group(2));
		}
		assertThat(snippets).hasSize(3);
		snippets.forEach((source, snippet) -> assertThat(normalized(read(ROOT.resolve(source)))).as(source)
			.contains(normalized(withoutVersion(snippet))));
	}

	@Test
	void examplesOfTheDocsAreInTheSources() throws IOException {
		try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
			pages.filter((page) -> page.toString().endsWith(".md"))
				.flatMap((page) -> SNIPPET.matcher(read(page)).results())
				.forEach((snippet) -> assertThat(normalized(read(ROOT.resolve(snippet.group(1))))).as(snippet.group(1))
					.contains(normalized(snippet.group(2))));
		}
	}

	@Test
	void readmeNamesTheCurrentVersion() {
		Matcher matcher = Pattern.compile("<version>([^<]+)</version>").matcher(this.readme);
		assertThat(matcher.find()).isTrue();
		assertThat(read(ROOT.resolve("pom.xml")))
			.contains("<artifactId>cluster-parent</artifactId>\n\t<version>%s</version>".formatted(matcher.group(1)));
	}

	@Test
	void linksOfTheReadmeExist() {
		List<String> links = LINK.matcher(this.readme).results().map((result) -> result.group(1)).toList();
		assertThat(links).isNotEmpty().allSatisfy((link) -> assertThat(ROOT.resolve(link)).exists());
	}

	// In the sample, the version comes from the parent POM.
	private static String withoutVersion(String snippet) {
		return snippet.replaceAll("\t<version>.*</version>\n", "");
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
