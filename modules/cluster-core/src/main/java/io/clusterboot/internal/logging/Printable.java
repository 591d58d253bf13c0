package io.clusterboot.internal.logging;

import java.util.HexFormat;

import org.jspecify.annotations.Nullable;

/**
 * Escapes text of users, so that it cannot forge a log line or a terminal sequence. The
 * {@link Loggers} do this for all that they write. Call it for text that is shown in
 * another way: in the name of a thread, in the message of an exception that the
 * application logs, or on a terminal.
 */
public final class Printable {

	private Printable() {
	}

	/**
	 * Returns a text in which control characters, separators of lines and paragraphs, and
	 * characters that change the direction of writing are escaped as in Java source code.
	 * A backslash remains, so escaping a text twice does not change it further.
	 * @param text any text
	 * @return the text on one line; the same instance if there is nothing to escape
	 */
	public static String of(String text) {
		int first = 0;
		while (first < text.length() && !needsEscape(text.charAt(first))) {
			first++;
		}
		if (first == text.length()) {
			return text;
		}
		StringBuilder escaped = new StringBuilder(text.length() + 16).append(text, 0, first);
		for (int i = first; i < text.length(); i++) {
			char c = text.charAt(i);
			if (needsEscape(c)) {
				escaped.append(escape(c));
			}
			else {
				escaped.append(c);
			}
		}
		return escaped.toString();
	}

	/**
	 * Returns the text of another program, such as the message of an exception, as a part
	 * of a sentence.
	 * @param text any text or exception
	 * @return the text without its final full stop
	 */
	public static String clause(@Nullable Object text) {
		return String.valueOf(text).strip().replaceFirst("(?<!\\.)\\.$", "");
	}

	private static boolean needsEscape(char c) {
		return Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || isBidiControl(c);
	}

	/** The property Bidi_Control of Unicode Standard Annex 9, section 2. */
	private static boolean isBidiControl(char c) {
		return c == 0x061c || c == 0x200e || c == 0x200f || (c >= 0x202a && c <= 0x202e)
				|| (c >= 0x2066 && c <= 0x2069);
	}

	private static String escape(char c) {
		return switch (c) {
			case '\n' -> "\\n";
			case '\r' -> "\\r";
			case '\t' -> "\\t";
			default -> "\\u" + HexFormat.of().toHexDigits(c);
		};
	}

}
