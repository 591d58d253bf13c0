package io.clusterboot.internal.logging;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Masks what looks like a credential within a text that the endpoint or the health
 * indicator shows. The functions of Spring Boot decide by the key of a value, and such a
 * text has none. The first group of each pattern precedes the credential, and remains.
 */
public final class CredentialMask {

	/**
	 * The key with which sanitizing functions receive an exception of the application.
	 */
	public static final String FAILURE_KEY = "clusterboot.job.failure";

	private static final String USER = "(://[^\\s/:@\\[]*:)";

	private static final String KEY = "(?i)((?:password|passwd|pwd|secret|token|credentials?|signature"
			+ "|(?:api|access|account|private|secret)[-_]?key)";

	private static final String VALUE = "(?:\"[^\"]*\"?|'[^']*'?|[^\\s&;]+)";

	private static final List<Pattern> IN_TEXT = List.of(Pattern.compile(USER + "[^\\s/]+(?=@)"),
			Pattern.compile("(\\bBearer )[\\w.~+/=-]{8,}"), Pattern.compile(KEY + "\\s*=\\s*)" + VALUE));

	private static final List<Pattern> IN_EXCEPTION = List.of(
			// The message may be cut off before the @. Digits alone are then a port.
			Pattern.compile(USER + "(?:[^\\s/]+(?=@)|(?!\\d+\\W*$)[^\\s/]+$)"),
			Pattern.compile("(\\b(?:Bearer|Basic) )[\\w.~+/=-]{8,}"),
			Pattern.compile(KEY + "[\"']?\\s*[=:]\\s*)" + VALUE));

	private CredentialMask() {
	}

	/** Masks the message of an exception of the application. */
	public static String inException(String message) {
		return mask(message, IN_EXCEPTION);
	}

	/**
	 * Masks an id, or a text of this node that may quote the application. A name such as
	 * {@code token:7} remains, as an operator needs it.
	 */
	public static String inText(String text) {
		return mask(text, IN_TEXT);
	}

	private static String mask(String text, List<Pattern> credentials) {
		String masked = text;
		for (Pattern credential : credentials) {
			masked = credential.matcher(masked).replaceAll("$1******");
		}
		return masked;
	}

}
