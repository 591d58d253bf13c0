package io.clusterboot.spring.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between a name or an id and its segment in a path. Percent-encoding is not
 * sufficient: web servers and Spring Security reject an encoded slash, semicolon or line
 * break, and clients resolve dots. So the bytes of such characters follow a tilde.
 */
final class PathSegment {

	private static final Pattern UNSAFE = Pattern.compile("^\\.|[^A-Za-z0-9._-]");

	private static final Pattern ESCAPES = Pattern.compile("(?:~\\p{XDigit}{2})++");

	private static final HexFormat BYTES = HexFormat.of().withPrefix("~").withUpperCase();

	private PathSegment() {
	}

	static String of(String name) {
		return UNSAFE.matcher(name)
			.replaceAll((unsafe) -> BYTES.formatHex(unsafe.group().getBytes(StandardCharsets.UTF_8)));
	}

	static String toName(String id) {
		return ESCAPES.matcher(id)
			.replaceAll((escapes) -> Matcher
				.quoteReplacement(new String(BYTES.parseHex(escapes.group()), StandardCharsets.UTF_8)));
	}

}
