package io.clusterboot;

import java.util.Locale;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The address at which a member is reached: a host name or IP literal, and a TCP port.
 * Addresses are ordered by host, then port. This order determines which member is elected
 * the leader, and must be the same on every member. Therefore hosts are stored in lower
 * case and compared as text, without a name lookup.
 *
 * @param host host name, IPv4 literal or IPv6 literal (without brackets), not blank, at
 * most 255 characters
 * @param port TCP port, 0 to 65535; 0 means "not bound yet"
 */
public record NodeAddress(String host, int port) implements Comparable<NodeAddress> {

	/** The longest host name that DNS allows (RFC 1035, section 2.3.4). */
	private static final int MAX_HOST_LENGTH = 255;

	private static final int MAX_PORT = 65535;

	/**
	 * Creates an address.
	 * @throws InvalidAddressException if host or port is out of range
	 */
	public NodeAddress {
		Objects.requireNonNull(host, "host");
		if (host.isBlank() || host.length() > MAX_HOST_LENGTH || !isHost(host)) {
			throw new InvalidAddressException(host, "the host must be a host name or an IP address");
		}
		if (port < 0 || port > MAX_PORT) {
			throw new InvalidAddressException(host + ":" + port, "the port must be between 0 and 65535");
		}
		host = host.toLowerCase(Locale.ROOT);
	}

	/**
	 * Parses {@code host:port}. An IPv6 literal must be in brackets, as in
	 * {@code [::1]:7946}.
	 * @param text the text to parse
	 * @return the address
	 * @throws InvalidAddressException if the text is not an address with a port
	 */
	public static NodeAddress parse(String text) {
		return AddressSyntax.parse(text, null);
	}

	/**
	 * Parses {@code host:port} or {@code host}. An IPv6 literal must be in brackets.
	 * @param text the text to parse
	 * @param defaultPort the port if the text has none
	 * @return the address
	 * @throws InvalidAddressException if the text is not an address
	 */
	public static NodeAddress parse(String text, int defaultPort) {
		return AddressSyntax.parse(text, defaultPort);
	}

	public NodeAddress withPort(int port) {
		return new NodeAddress(this.host, port);
	}

	/**
	 * Returns whether the host is the local machine.
	 * @return true for {@code localhost}, {@code 127.x.x.x} and {@code ::1}
	 */
	public boolean isLoopback() {
		return this.host.equals("localhost") || this.host.startsWith("127.") || this.host.equals("::1");
	}

	static boolean isHost(String host) {
		// runs for each id in each frame, therefore without a stream
		for (int i = 0; i < host.length(); i++) {
			char c = host.charAt(i);
			boolean mark = c == '.' || c == '-' || c == '_' || c == ':' || c == '%';
			if (!mark && (c >= 128 || !Character.isLetterOrDigit(c))) {
				return false;
			}
		}
		return true;
	}

	// The generated methods are slow until the second compiler has inlined their method
	// handles, and each change of the membership compares all members many times.
	@Override
	public boolean equals(@Nullable Object other) {
		return this == other
				|| (other instanceof NodeAddress that && this.port == that.port && this.host.equals(that.host));
	}

	@Override
	public int hashCode() {
		return 31 * this.host.hashCode() + this.port;
	}

	@Override
	public int compareTo(NodeAddress other) {
		int byHost = this.host.compareTo(other.host);
		return (byHost != 0) ? byHost : Integer.compare(this.port, other.port);
	}

	@Override
	public String toString() {
		return (this.host.indexOf(':') >= 0) ? "[" + this.host + "]:" + this.port : this.host + ":" + this.port;
	}

}
