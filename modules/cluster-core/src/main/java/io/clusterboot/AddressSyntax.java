package io.clusterboot;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link NodeAddress} from text, and names the mistake if the text is not one.
 */
final class AddressSyntax {

	private static final Pattern IPV6 = Pattern.compile("(?=.*:.*:)[0-9a-fA-F:.]+(%.+)?");

	private AddressSyntax() {
	}

	static NodeAddress parse(String text, @Nullable Integer defaultPort) {
		String trimmed = text.trim();
		int colon = trimmed.lastIndexOf(':');
		boolean hasPort = colon > trimmed.lastIndexOf(']');
		String host = hasPort ? trimmed.substring(0, colon) : trimmed;
		boolean brackets = host.startsWith("[") && host.endsWith("]");
		if (brackets) {
			host = host.substring(1, host.length() - 1);
		}
		// without a port, brackets may as well be those of a list
		boolean valid = brackets ? hasPort || IPV6.matcher(host).matches() : host.indexOf(':') < 0;
		if (!valid || host.isEmpty() || !NodeAddress.isHost(host)) {
			throw invalid(text, "the host must be a host name or an IP address");
		}
		if (!hasPort) {
			if (defaultPort == null) {
				throw invalid(text, "expected host:port");
			}
			if (host.chars().allMatch(Character::isDigit)) {
				throw invalid(text, "it is a port without a host. Write each address as host:port");
			}
			return new NodeAddress(host, defaultPort);
		}
		try {
			return new NodeAddress(host, Integer.parseInt(trimmed.substring(colon + 1)));
		}
		catch (NumberFormatException ex) {
			throw invalid(text, "the port must be a number");
		}
	}

	private static InvalidAddressException invalid(String text, String otherwise) {
		return new InvalidAddressException(text, describeMistake(text.trim(), otherwise));
	}

	private static String describeMistake(String text, String otherwise) {
		if (text.contains("${")) {
			return "the placeholder has no value. Set the property or environment variable that it names";
		}
		if (text.contains("://")) {
			return "it is a URL. Write only host:port, without a scheme such as "
					+ text.substring(0, text.indexOf("://") + "://".length());
		}
		if (text.contains("\"") || text.contains("'")) {
			return "it contains quotation marks. Write a list as a:7946,b:7946, without quotation marks and brackets";
		}
		if (text.contains(";")) {
			return "it contains a semicolon. Separate addresses with commas";
		}
		if (text.contains(",")) {
			return "it contains a comma. An item of a list holds one address";
		}
		if (text.chars().anyMatch(Character::isWhitespace)) {
			return "it contains a space. Separate addresses with commas";
		}
		if (IPV6.matcher(text).matches()) {
			return "an IPv6 address must stand in brackets, as in [::1]:7946";
		}
		if ((text.startsWith("[") && !text.contains("]:")) || text.endsWith("]")) {
			return "brackets are only for an IPv6 address. Write a list as a:7946,b:7946";
		}
		return otherwise;
	}

}
