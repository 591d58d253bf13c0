package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the present names on the page about upgrading exist.
 */
class UpgradingPageTests {

	private static final Path REFERENCE = Path.of("..", "docs", "reference");

	private static final String ROUTER = "clusterboot.routers.<name>.";

	@Test
	void typesExist() throws IOException {
		assertThat(presentNames("Types", "(?:[a-z]+\\.)*[A-Z]\\w+")).hasSizeGreaterThan(20)
			.allSatisfy((name) -> assertThat(Class.forName(name.startsWith("org.") ? name : "io.clusterboot." + name,
					false, getClass().getClassLoader()))
				.isPublic());
	}

	@Test
	void propertiesExist() throws IOException {
		Set<String> properties = ConfigurationMetadata.read().keySet();
		String routers = Files.readString(REFERENCE.resolve("routers.md"));
		assertThat(presentNames("Properties", "clusterboot\\.[^`=]+")).hasSizeGreaterThan(5).allSatisfy((name) -> {
			if (name.startsWith(ROUTER)) {
				assertThat(routers).contains("| `" + name.substring(ROUTER.length()) + "` |");
			}
			else {
				assertThat(properties).contains(name.replace(".<role>", ""));
			}
		});
	}

	/** Returns the names in the second column of the table of a section. */
	private static List<String> presentNames(String heading, String name) throws IOException {
		Pattern pattern = Pattern.compile("`(" + name + ")[`=]");
		return Files.readAllLines(REFERENCE.resolve("upgrading.md"))
			.stream()
			.dropWhile((line) -> !line.equals("### " + heading))
			.skip(1)
			.takeWhile((line) -> !line.startsWith("#"))
			.filter((line) -> line.startsWith("| "))
			.flatMap((row) -> pattern.matcher(row.split("\\|", -1)[2]).results())
			.map((match) -> match.group(1))
			.toList();
	}

}
