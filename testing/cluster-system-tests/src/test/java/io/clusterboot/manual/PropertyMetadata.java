package io.clusterboot.manual;

import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;

import io.clusterboot.testsupport.Project;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads what the build has recorded about the properties of each module. */
final class PropertyMetadata {

	private static final String FILE = "target/classes/META-INF/spring-configuration-metadata.json";

	private PropertyMetadata() {
	}

	/** Returns the metadata of each property, sorted by its name. */
	static Map<String, JsonNode> read() {
		Map<String, JsonNode> properties = new TreeMap<>();
		Project.libraries()
			.stream()
			.map((module) -> module.resolve(FILE))
			.filter(Files::exists)
			.flatMap((file) -> JsonMapper.shared().readTree(file).path("properties").valueStream())
			.forEach((property) -> properties.put(property.path("name").asString(), property));
		return properties;
	}

}
