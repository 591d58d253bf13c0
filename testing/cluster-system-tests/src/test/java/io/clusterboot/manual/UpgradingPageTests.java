package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.spring.autoconfigure.messaging.ClusterRouterProperties;
import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the present names on the page about upgrading exist.
 */
class UpgradingPageTests {

	private static final Path PAGE = Project.ROOT.resolve("docs/reference/upgrading.md");

	private static final String ROUTER = "clusterboot.routers.<name>.";

	@Test
	void typesExist() throws IOException {
		assertThat(presentNames("Types", "(?:[a-z]+\\.)*[A-Z]\\w+")).isNotEmpty()
			.allSatisfy((name) -> assertThat(Class.forName(name.startsWith("org.") ? name : "io.clusterboot." + name,
					false, getClass().getClassLoader()))
				.isPublic());
	}

	@Test
	void propertiesExist() throws IOException {
		Set<String> properties = PropertyMetadata.read().keySet();
		assertThat(presentNames("Properties", "clusterboot\\.[^`=]+")).isNotEmpty().allSatisfy((name) -> {
			if (name.startsWith(ROUTER)) {
				assertRouterHas(name.substring(ROUTER.length()));
			}
			else {
				assertThat(properties).contains(name.replace(".<role>", ""));
			}
		});
	}

	/** The metadata does not describe the values of a map. */
	private static void assertRouterHas(String property) {
		Class<?> type = ClusterRouterProperties.Router.class;
		for (String element : property.split("\\.", -1)) {
			type = Stream.of(type.getRecordComponents())
				.filter((component) -> component.getName().equalsIgnoreCase(element.replace("-", "")))
				.findFirst()
				.orElseThrow(() -> new AssertionError("A router has no property " + property))
				.getType();
		}
	}

	/** Returns the names after the colon of each item in the list of a section. */
	private static List<String> presentNames(String heading, String name) throws IOException {
		Pattern pattern = Pattern.compile("`(" + name + ")[`=]");
		return Files.readAllLines(PAGE)
			.stream()
			.dropWhile((line) -> !line.equals("### " + heading))
			.skip(1)
			.takeWhile((line) -> !line.startsWith("#"))
			.filter((line) -> line.startsWith("- "))
			.flatMap((item) -> pattern.matcher(item.split(": ", 2)[1]).results())
			.map((match) -> match.group(1))
			.toList();
	}

}
