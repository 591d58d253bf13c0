package io.clusterboot.simulator.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A node of a YAML document that knows its line, so that error messages can name it. All
 * values are text, which {@link FieldReader} converts.
 */
sealed interface YamlNode {

	int line();

	/** A value. */
	record Text(int line, String text) implements YamlNode {
	}

	/** A list. */
	record Items(int line, List<YamlNode> items) implements YamlNode {
	}

	/** A mapping in document order. */
	record Fields(int line, Map<String, YamlNode> fields) implements YamlNode {
	}

	/**
	 * Reads a document.
	 * @throws InvalidScheduleException if the text is not YAML, or not a mapping
	 */
	static Fields parse(String text) {
		try (JsonParser parser = new YAMLMapper().createParser(text)) {
			JsonToken first = parser.nextToken();
			if (first != JsonToken.START_OBJECT) {
				throw new InvalidScheduleException("a schedule must be a mapping with fields such as 'name: split'");
			}
			return fields(parser);
		}
		catch (JacksonException ex) {
			int line = (ex.getLocation() != null) ? ex.getLocation().getLineNr() : 1;
			throw new InvalidScheduleException(Math.max(1, line), "invalid YAML: " + ex.getOriginalMessage());
		}
	}

	private static Fields fields(JsonParser parser) {
		int line = parser.currentTokenLocation().getLineNr();
		Map<String, YamlNode> fields = new LinkedHashMap<>();
		while (parser.nextToken() != JsonToken.END_OBJECT) {
			String name = parser.currentName();
			int where = parser.currentTokenLocation().getLineNr();
			YamlNode value = value(parser, parser.nextToken());
			if (fields.put(name, value) != null) {
				throw new InvalidScheduleException(where, "'" + name + "' is defined twice");
			}
		}
		return new Fields(line, fields);
	}

	private static YamlNode value(JsonParser parser, @Nullable JsonToken token) {
		int line = parser.currentTokenLocation().getLineNr();
		if (token == JsonToken.START_OBJECT) {
			return fields(parser);
		}
		if (token == JsonToken.START_ARRAY) {
			List<YamlNode> items = new ArrayList<>();
			for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
				items.add(value(parser, next));
			}
			return new Items(line, items);
		}
		return new Text(line, (token != null && token != JsonToken.VALUE_NULL) ? parser.getString() : "");
	}

}
