package io.clusterboot.system;

import java.util.Set;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;

/**
 * The fields of a JSON document without their values, such as
 * {@code members[].address: STRING}.
 */
final class JsonFields {

	private JsonFields() {
	}

	/** Returns the path and the type of each field that is not null. */
	static Set<String> of(String prefix, JsonNode json) {
		Set<String> fields = new TreeSet<>();
		if (json.isArray()) {
			// Lists of texts, such as blockedBy, are empty or not from one moment to the
			// next.
			json.valueStream()
				.filter(JsonNode::isObject)
				.forEach((element) -> fields.addAll(of(prefix + "[]", element)));
		}
		json.forEachEntry((name, value) -> {
			String path = prefix + "." + name;
			if (!value.isNull()) {
				fields.add(path + ": " + value.getNodeType());
				fields.addAll(of(path, value));
			}
		});
		return fields;
	}

}
