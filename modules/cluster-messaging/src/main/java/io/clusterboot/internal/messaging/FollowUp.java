package io.clusterboot.internal.messaging;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Marks a message that continues or cancels a call, such as the request for a page of a
 * stream. The application has made only the call, so Micrometer observes such a message
 * only if it fails.
 */
public final class FollowUp {

	private static final String HEADER = "clusterboot.follow-up";

	private FollowUp() {
	}

	public static Map<String, String> mark(Map<String, String> headers) {
		Map<String, String> marked = new LinkedHashMap<>(headers);
		marked.put(HEADER, "");
		return marked;
	}

	public static boolean isMarked(Map<String, String> headers) {
		return headers.containsKey(HEADER);
	}

}
