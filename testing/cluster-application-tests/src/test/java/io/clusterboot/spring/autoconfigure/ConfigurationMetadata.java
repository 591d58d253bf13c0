package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Reads the generated configuration metadata of the modules on the class path.
 */
public final class ConfigurationMetadata {

	private ConfigurationMetadata() {
	}

	/**
	 * Returns the properties of this project.
	 * @return the metadata of each property by its name
	 */
	public static Map<String, JsonNode> read() {
		Map<String, JsonNode> properties = new TreeMap<>();
		try {
			for (Resource file : new PathMatchingResourcePatternResolver()
				.getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
				for (JsonNode property : JsonMapper.shared()
					.readTree(file.getContentAsByteArray())
					.path("properties")) {
					String name = property.path("name").asString();
					if (name.matches("clusterboot\\..*|management\\.\\w+\\.cluster\\..*")) {
						properties.put(name, property);
					}
				}
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
		return properties;
	}

}
