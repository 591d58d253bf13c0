package io.clusterboot.manual;

import java.io.IOException;
import java.lang.reflect.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the links, versions and class names in the documentation are correct.
 */
class DocumentationTests {

	private static final Path ROOT = Project.ROOT;

	private static final ClassLoader LOADER = DocumentationTests.class.getClassLoader();

	/** A class with its package, as in {@code node.Links} or {@code node.Links.tick}. */
	private static final Pattern TYPE = Pattern
		.compile("`((?:state|overlay|detection|agreement|downing|joining|gossip|protocol|election|node|transport"
				+ "|transport\\.grpc|runtime|publishing|history|splits|health|feature|jobs"
				+ "|messaging|topics|topics\\.protocol|ownership|routing|load|grpc|settings)\\.[A-Z]\\w+)(?:\\.([a-z]\\w+))?`");

	/** The destination of a link, or of the definition of one. */
	private static final Pattern LINK = Pattern
		.compile("(?m)(?:]\\(|^\\[.+]: )(?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]*))?(?:\\)|$)");

	private static List<Path> pages() throws IOException {
		try (Stream<Path> files = Project.pages().stream()) {
			return Stream.concat(files, Stream.of(ROOT.resolve("README.md"), ROOT.resolve("CONTRIBUTING.md")))
				.filter((file) -> file.toString().endsWith(".md"))
				.toList();
		}
	}

	@ParameterizedTest
	@MethodSource("pages")
	void linksLeadToExistingFilesAndHeadings(Path page) throws IOException {
		for (MatchResult link : LINK.matcher(Files.readString(page)).results().toList()) {
			Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
			assertThat(target).as("%s in %s", link.group(), page).exists();
			if (link.group(2) != null) {
				assertThat(headings(target)).as("%s in %s", link.group(), page).contains(link.group(2));
			}
		}
	}

	private static List<String> headings(Path page) throws IOException {
		return Files.readAllLines(page)
			.stream()
			.filter((line) -> line.startsWith("#"))
			.map((line) -> line.replaceFirst("#+ ", "").toLowerCase().replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
			.toList();
	}

	@Test
	void gettingStartedPageUsesTheVersionsOfTheBuild() throws IOException {
		String build = Files.readString(ROOT.resolve("pom.xml"));
		String page = Files.readString(ROOT.resolve("docs/getting-started.md"));
		assertThat(version(page, "spring-boot-starter-parent</artifactId>\\s*<version>"))
			.isEqualTo(version(build, "<spring-boot.version>"));
		assertThat(version(page, "cluster-spring-boot-starter</artifactId>\\s*<version>"))
			.isEqualTo(version(build, "cluster-parent</artifactId>\\s*<version>"));
	}

	@Test
	void versionsPageUsesTheVersionOfTheBuild() throws IOException {
		String build = Files.readString(ROOT.resolve("pom.xml"));
		String page = Files.readString(ROOT.resolve("docs/reference/versions.md"));
		assertThat(version(page, "cluster-bom</artifactId>\\s*<version>"))
			.isEqualTo(version(build, "cluster-parent</artifactId>\\s*<version>"));
	}

	private static String version(String text, String start) {
		Matcher matcher = Pattern.compile(start + "([^<]+)<").matcher(text);
		assertThat(matcher.find()).as(start).isTrue();
		return matcher.group(1);
	}

	@Test
	void modulesInTheMapExist() throws IOException {
		String page = Files.readString(ROOT.resolve("docs/internals/architecture.md"));
		assertThat(Pattern.compile("(?m)^\\| `(cluster-[a-z-]+)`").matcher(page).results()).isNotEmpty()
			.allSatisfy((row) -> assertThat(Project.module(row.group(1)).resolve("pom.xml")).exists());
	}

	@Test
	void classesAndMembersNamedInTheInternalsPagesExist() throws IOException {
		List<MatchResult> types = new ArrayList<>();
		for (Path page : Project.pages()) {
			if (page.startsWith(ROOT.resolve("docs/internals"))) {
				TYPE.matcher(Files.readString(page)).results().forEach(types::add);
			}
		}
		assertThat(types).isNotEmpty().allSatisfy((type) -> {
			Class<?> found = find(type.group(1));
			if (type.group(2) != null) {
				assertThat(Stream.<Member>concat(Stream.of(found.getDeclaredMethods()),
						Stream.of(found.getDeclaredFields())))
					.extracting(Member::getName)
					.contains(type.group(2));
			}
		});
	}

	/** Finds an internal class or, if it does not exist, a public one. */
	private static Class<?> find(String name) throws ClassNotFoundException {
		try {
			return Class.forName("io.clusterboot.internal." + name, false, LOADER);
		}
		catch (ClassNotFoundException ex) {
			return Class.forName("io.clusterboot." + name, false, LOADER);
		}
	}

}
