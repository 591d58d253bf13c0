package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the configuration metadata of all jars with that of the releases.
 */
class ReleasedPropertiesIT {

	@Test
	void propertiesKeepTheirNamesTypesAndDefaults() throws IOException {
		List<Property> lost = properties(Build.RELEASED);
		assertThat(lost).extracting(Property::name).contains("clusterboot.seed-nodes");
		List<Property> present = properties(Build.PRESENT);
		lost.removeAll(present);
		// With its default of 0.1.0-M4, a rolled-back reactive transaction sent its
		// events
		lost.removeIf((property) -> property.name().equals("clusterboot.transactions.reactor-hook")
				&& present.contains(new Property(property.name(), property.type(), MissingNode.getInstance())));
		assertThat(lost).as("released properties that are removed or changed").isEmpty();
	}

	@Test
	void theUpgradePageNamesEachPropertyThatARollbackMustRemove() throws IOException {
		String removals = removals("0.1.0-M4");
		if (!Build.releaseIsAtLeastM4()) {
			removals += removals("0.1.0-M3");
		}
		if (!Build.releaseIsAtLeastM3()) {
			removals += removals("0.1.0-M2");
		}
		assertNamesAllOthers(removals, properties(Build.RELEASED).stream().map(Property::name).toList());
	}

	@Test
	void theUpgradePageNamesEachPropertyThatARollbackToTheFirstReleaseMustRemove() throws IOException {
		String removals = removals("0.1.0-M4") + removals("0.1.0-M3") + removals("0.1.0-M2") + removals("0.1.0-M1");
		assertNamesAllOthers(removals,
				FirstRelease.listing("properties").stream().map((line) -> line.split(" ", 2)[0]).toList());
	}

	@Test
	void propertiesOfTheFirstReleaseKeepTheirNamesTypesAndDefaults() throws IOException {
		FirstRelease.assertNoneIsLost("properties",
				properties(Build.PRESENT).stream().map(Property::text).collect(Collectors.toSet()));
	}

	/** Returns the sentence with the properties that a release refuses. */
	private static String removals(String release) throws IOException {
		return Files.readAllLines(Path.of("../../docs/reference/upgrading.md"))
			.stream()
			.filter((line) -> line.strip().startsWith("Before a rollback to " + release + ","))
			.collect(Collectors.joining());
	}

	private static void assertNamesAllOthers(String removals, List<String> released) throws IOException {
		List<String> added = new ArrayList<>(properties(Build.PRESENT).stream().map(Property::name).toList());
		added.removeAll(released);
		assertThat(added).allSatisfy((name) -> assertThat(removals).containsAnyOf("`" + name + "`",
				"`" + name.substring(0, name.lastIndexOf('.')) + ".*`"));
	}

	private static List<Property> properties(Build build) throws IOException {
		List<Property> properties = new ArrayList<>();
		for (Path jar : build.jars()) {
			try (ZipFile zip = new ZipFile(jar.toFile())) {
				ZipEntry metadata = zip.getEntry("META-INF/spring-configuration-metadata.json");
				if (metadata != null) {
					JsonMapper.shared()
						.readTree(zip.getInputStream(metadata))
						.path("properties")
						.valueStream()
						.filter(ReleasedPropertiesIT::isSupported)
						.map(Property::of)
						.forEach(properties::add);
				}
			}
		}
		return properties;
	}

	/** A deprecation of the level "error" describes a property that has no effect. */
	private static boolean isSupported(JsonNode property) {
		return !property.path("deprecation").path("level").asString("").equals("error");
	}

	private record Property(String name, String type, JsonNode defaultValue) {

		static Property of(JsonNode json) {
			return new Property(json.path("name").asString(), json.path("type").asString(""),
					json.path("defaultValue"));
		}

		String text() {
			return (this.name + " " + this.type + " " + this.defaultValue).strip();
		}

	}

}
