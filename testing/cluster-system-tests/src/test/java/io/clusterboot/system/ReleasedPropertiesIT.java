package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import io.clusterboot.manual.Release;
import io.clusterboot.system.UpgradeSteps.Kind;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the configuration metadata of all jars with that of the release.
 */
class ReleasedPropertiesIT {

	@Test
	void propertiesKeepTheirNamesTypesAndDefaults() throws IOException {
		List<Property> lost = properties(Build.RELEASED);
		assertThat(lost).extracting(Property::name).contains("clusterboot.seed-nodes");
		lost.removeAll(properties(Build.PRESENT));
		UpgradeSteps.read().assertListsExactly(Kind.PROPERTY, lost.stream().map(Property::text).toList());
	}

	/** The release refuses a property that it does not know. */
	@Test
	void changelogNamesEachPropertyThatARollbackMustRemove() throws IOException {
		String sentence = "Before a rollback to " + Release.VERSION + ", remove";
		String removals = Release.changesSince(Build.PRESENT.read("CHANGELOG.md"))
			.stream()
			.filter((line) -> line.contains(sentence))
			.collect(Collectors.joining());
		List<String> added = new ArrayList<>(properties(Build.PRESENT).stream().map(Property::name).toList());
		added.removeAll(properties(Build.RELEASED).stream().map(Property::name).toList());
		assertThat(added).allSatisfy((name) -> assertThat(removals).as("'%s ...' in CHANGELOG.md", sentence)
			.containsAnyOf("`" + name + "`", "`" + name.substring(0, name.lastIndexOf('.')) + ".*`"));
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
