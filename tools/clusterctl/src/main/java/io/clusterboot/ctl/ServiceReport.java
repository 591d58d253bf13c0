package io.clusterboot.ctl;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** Formats the applications and handlers in the answer of the endpoint. */
final class ServiceReport {

	private static final int MAX_ADDRESSES = 3;

	private ServiceReport() {
	}

	/** Returns a table with the members of each application. */
	static List<String> applications(JsonObject answer) {
		List<JsonObject> rows = new ArrayList<>();
		for (JsonObject application : Report.list(answer, "applications")) {
			for (JsonObject row : Report.list(application.deepCopy(), "members")) {
				row.add("application", application.get("name"));
				row.addProperty("handlers", row.get("handlersKnown").getAsBoolean() ? "known" : "unknown");
				rows.add(row);
			}
		}
		return Report.table(rows, "application", "version", "address", "state", "handlers");
	}

	/** Returns a table with the members of each handler. */
	static List<String> handlers(JsonObject answer) {
		List<JsonObject> rows = new ArrayList<>();
		for (JsonObject service : Report.list(answer, "services")) {
			for (JsonObject row : Report.list(service.deepCopy(), "handlers")) {
				row.add("handler", row.get("name"));
				List.of("available", "waiting", "unavailable")
					.forEach((field) -> row.add(field, shorten(service.getAsJsonArray(field))));
				rows.add(row);
			}
		}
		rows.sort(Comparator.comparing((row) -> row.get("name").getAsString()));
		return rows.isEmpty() ? List.of("The member knows no handlers")
				: Report.table(rows, "handler", "kind", "available", "waiting", "unavailable");
	}

	private static JsonArray shorten(JsonArray addresses) {
		JsonArray shown = new JsonArray();
		addresses.asList().stream().limit(MAX_ADDRESSES).forEach(shown::add);
		if (addresses.size() > MAX_ADDRESSES) {
			shown.add("and " + (addresses.size() - MAX_ADDRESSES) + " more");
		}
		return shown;
	}

}
