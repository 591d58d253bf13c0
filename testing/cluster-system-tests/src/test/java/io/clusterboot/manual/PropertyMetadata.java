package io.clusterboot.manual;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

import io.clusterboot.testsupport.Project;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads what the build of the auto-configuration has recorded about its properties. */
final class PropertyMetadata {

	private static final Path FILE = Project.module("cluster-spring-boot-autoconfigure")
		.resolve("target/classes/META-INF/spring-configuration-metadata.json");

	private PropertyMetadata() {
	}

	/** Returns the metadata of each property, sorted by its name. */
	static Map<String, JsonNode> read() {
		Map<String, JsonNode> properties = new TreeMap<>();
		for (JsonNode property : JsonMapper.shared().readTree(FILE).path("properties")) {
			properties.put(property.path("name").asString(), property);
		}
		return properties;
	}

}
