package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the tables of properties match the configuration metadata.
 */
class PropertiesPageTests {

	private static final Path REFERENCE = Project.ROOT.resolve("docs/reference");

	private static final Path PAGE = REFERENCE.resolve("properties.md");

	private static final Path ACTUAL = Path.of("target", "properties.md");

	private static final String HEADER = "| property | default | description |\n|---|---|---|\n";

	/** A row of a table that starts with a property and its default, if there is one. */
	private static final Pattern ROW = Pattern
		.compile("(?m)^\\| `(clusterboot\\.[\\w.-]+)` \\| (?:`([^`]+)`|none|by size) \\|");

	private final Map<String, JsonNode> metadata = PropertyMetadata.read();

	@Test
	void pageListsThePropertiesOfTheMetadata() throws IOException {
		String page = Files.readString(PAGE);
		List<String> parts = List.of(page.split("(?=\n## clusterboot)", -1));
		String actual = parts.get(0) + this.metadata.keySet()
			.stream()
			.filter((name) -> name.startsWith("clusterboot."))
			.collect(Collectors.groupingBy(PropertiesPageTests::group, TreeMap::new, Collectors.toList()))
			.entrySet()
			.stream()
			.map((group) -> section(group.getKey(), group.getValue(), parts))
			.collect(Collectors.joining());
		Files.createDirectories(ACTUAL.getParent());
		Files.writeString(ACTUAL, actual);
		assertThat(actual)
			.as("The properties have changed. Update their page and commit it:\n\n"
					+ "    cp testing/cluster-system-tests/target/properties.md docs/reference/properties.md\n")
			.isEqualTo(page);
	}

	@Test
	void otherPagesNameTheSameDefaults() throws IOException {
		try (Stream<Path> pages = Files.list(REFERENCE)) {
			for (Path page : pages.toList()) {
				for (MatchResult row : ROW.matcher(Files.readString(page)).results().toList()) {
					String name = row.group(1);
					assertThat(this.metadata).as("%s", page).containsKey(name);
					assertThat(Objects.requireNonNullElse(row.group(2), "")).as("%s in %s", name, page)
						.isEqualTo(defaultValue(name));
				}
			}
		}
	}

	/** Returns the prefix of a property, up to the second part. */
	private static String group(String name) {
		String[] parts = name.split("\\.");
		return (parts.length == 2) ? parts[0] : parts[0] + "." + parts[1];
	}

	/** Keeps the text that the page has above the table of a group. */
	private String section(String group, List<String> names, List<String> parts) {
		String heading = "\n## " + group + "\n\n";
		String opening = parts.stream()
			.filter((part) -> part.startsWith(heading))
			.map((part) -> part.split("(?m)^\\|", 2)[0])
			.findFirst()
			.orElse(heading);
		return opening + HEADER + names.stream().map(this::row).collect(Collectors.joining());
	}

	private String row(String name) {
		JsonNode property = this.metadata.get(name);
		String value = defaultValue(name);
		return "| `%s` |%s | %s%s |\n".formatted(name, value.isEmpty() ? "" : " `" + value + "`",
				property.path("description").asString(), choices(property.path("type").asString()));
	}

	private String defaultValue(String name) {
		return this.metadata.get(name).path("defaultValue").asString("");
	}

	/** Returns the values of a property whose type is an enum, else nothing. */
	private static String choices(String type) {
		if (!type.startsWith("io.clusterboot.")) {
			return "";
		}
		try {
			Object[] constants = Class.forName(type).getEnumConstants();
			return (constants == null) ? ""
					: Arrays.stream(constants)
						.map((constant) -> "`" + constant.toString().toLowerCase(Locale.ROOT).replace('_', '-') + "`")
						.collect(Collectors.joining(", ", " One of ", "."));
		}
		catch (ClassNotFoundException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
