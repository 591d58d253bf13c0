package io.clusterboot.ctl;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

import com.google.gson.JsonObject;
import io.clusterboot.internal.logging.Printable;

/**
 * The name of a job, a key, a cache or an entity in an argument: as it is, or with the
 * escapes with which a table shows it.
 *
 * @param text the argument
 */
record Name(String text) {

	String printed() {
		return Printable.of(this.text);
	}

	/** Returns the name for a path of the endpoint, which no web server rejects. */
	String segment() {
		if (this.text.isEmpty()) {
			throw new CommandException(CommandException.USAGE, "A name or an id must not be empty");
		}
		return HexFormat.of().withPrefix("~").formatHex(this.text.getBytes(StandardCharsets.UTF_8));
	}

	boolean matches(JsonObject object, String field) {
		return Report.text(object, field).equals(printed());
	}

	/** Returns the name as the node knows it; the argument if it is none of these. */
	String among(List<JsonObject> named) {
		List<String> names = named.stream()
			.filter((object) -> matches(object, "name"))
			.map((object) -> object.get("name").getAsString())
			.toList();
		return (names.size() == 1) ? names.get(0) : this.text;
	}

}
