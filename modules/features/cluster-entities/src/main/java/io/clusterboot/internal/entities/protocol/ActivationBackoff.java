package io.clusterboot.internal.entities.protocol;

import java.util.LinkedHashMap;
import java.util.Map;

/** Delays the next activation of the ids whose activation has recently failed. */
final class ActivationBackoff {

	private static final long FIRST_PAUSE_MS = 100;

	private static final long LONGEST_PAUSE_MS = 2000;

	/** Callers choose the ids, so the oldest failures are forgotten. */
	private static final int MAX_IDS = 10_000;

	private final Map<String, Pause> pauses = new LinkedHashMap<>();

	void onFailed(String id, long now) {
		Pause last = this.pauses.remove(id);
		long length = (last != null) ? Math.min(2 * last.length(), LONGEST_PAUSE_MS) : FIRST_PAUSE_MS;
		this.pauses.put(id, new Pause(length, now + length));
		if (this.pauses.size() > MAX_IDS) {
			this.pauses.remove(this.pauses.keySet().iterator().next());
		}
	}

	void onActivated(String id) {
		this.pauses.remove(id);
	}

	boolean delays(String id, long now) {
		Pause pause = this.pauses.get(id);
		return pause != null && now < pause.until();
	}

	private record Pause(long length, long until) {
	}

}
