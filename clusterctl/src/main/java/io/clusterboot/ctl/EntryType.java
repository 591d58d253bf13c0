package io.clusterboot.ctl;

import com.google.gson.JsonObject;

/** The types of entries of the history, as far as a command depends on them. */
enum EntryType {

	JOINED, LEAVING,

	/** Any other type, including those of later versions. */
	OTHER;

	static EntryType of(JsonObject entry) {
		return switch (Report.text(entry, "type")) {
			case "joined" -> JOINED;
			case "leaving" -> LEAVING;
			default -> OTHER;
		};
	}

}
