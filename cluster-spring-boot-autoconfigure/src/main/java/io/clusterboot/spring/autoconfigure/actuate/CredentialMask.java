package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;
import java.util.regex.Pattern;

import org.springframework.boot.actuate.endpoint.SanitizableData;

/**
 * Masks what looks like a credential within the message of an exception. The functions of
 * Spring Boot decide by the key of a value, and such a message has none.
 */
final class CredentialMask {

	/** The first group of each pattern precedes the credential, and remains. */
	private static final List<Pattern> CREDENTIALS = List.of(
			// The message may be cut off before the @. Digits alone are then a port.
			Pattern.compile("(://[^\\s/:@\\[]*:)(?:[^\\s/]+(?=@)|(?!\\d+\\W*$)[^\\s/]+$)"),
			Pattern.compile("(\\b(?:Bearer|Basic) )[\\w.~+/=-]{8,}"),
			Pattern.compile(
					"(?i)((?:password|passwd|pwd|secret|token|credentials?|signature|(?:api|access|account|private|secret)[-_]?key)"
							+ "[\"']?\\s*[=:]\\s*)(?:\"[^\"]*\"?|'[^']*'?|[^\\s&;]+)"));

	private CredentialMask() {
	}

	static String apply(String message) {
		String masked = message;
		for (Pattern credential : CREDENTIALS) {
			masked = credential.matcher(masked).replaceAll("$1" + SanitizableData.SANITIZED_VALUE);
		}
		return masked;
	}

}
