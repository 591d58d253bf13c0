package io.clusterboot.benchmarks.compare;

/**
 * The generated section of a document. The rest of the document is kept.
 */
final class MarkedSection {

	private static final String BEGIN = "<!-- compare:begin -->\n";

	private static final String END = "<!-- compare:end -->\n";

	private MarkedSection() {
	}

	/**
	 * Replaces the section, or adds it at the end if there is none.
	 * @param document the document
	 * @param section the section
	 * @return the new document
	 * @throws IllegalArgumentException if one of the two comments around the section is
	 * missing, or they are in the wrong order
	 */
	static String replace(String document, String section) {
		int begin = document.indexOf(BEGIN);
		int end = document.indexOf(END);
		if (begin < 0 && end < 0) {
			return document + "\n## Results\n\n" + BEGIN + section + END;
		}
		if (begin < 0 || end < begin) {
			throw new IllegalArgumentException("The comments around the generated section do not match");
		}
		return document.substring(0, begin + BEGIN.length()) + section + document.substring(end);
	}

}
