package io.clusterboot.internal.logging;

/**
 * Says why a member is unreachable, in the same words in the log, the history, the
 * endpoint and clusterctl.
 */
public final class EvidenceText {

	private EvidenceText() {
	}

	/**
	 * Returns the reason and its source, to follow "is unreachable: ".
	 * @param evidence the name of an {@code Evidence}, which may be one of a later
	 * version
	 * @param observers the members that report it
	 */
	public static String of(String evidence, Object observers) {
		return switch (evidence) {
			case "CRASHED" -> "its port refuses connections";
			case "UNREACHABLE" -> "it does not answer";
			case "LINK" -> "only some members can reach it";
			default -> evidence;
		} + ", reported by " + observers;
	}

}
