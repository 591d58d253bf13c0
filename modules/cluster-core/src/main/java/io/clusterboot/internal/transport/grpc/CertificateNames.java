package io.clusterboot.internal.transport.grpc;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

import io.netty.util.NetUtil;

/**
 * The hosts that a certificate names: its subject alternative names, never its common
 * name (RFC 9525, sections 2 and 6).
 *
 * @param entries the alternative names, each a pair of a type and a value
 */
record CertificateNames(Collection<List<?>> entries) {

	private static final Integer DNS = 2;

	private static final Integer IP = 7;

	/** Returns the names of a certificate; none if they cannot be read. */
	static CertificateNames of(X509Certificate certificate) {
		try {
			Collection<List<?>> names = certificate.getSubjectAlternativeNames();
			return new CertificateNames((names != null) ? names : List.of());
		}
		catch (CertificateParsingException ex) {
			return new CertificateNames(List.of());
		}
	}

	@Override
	public String toString() {
		return this.entries.stream().map((entry) -> entry.get(1)).toList().toString();
	}

	/**
	 * Returns whether a host name or an IP address, in lower case, is among the names.
	 */
	boolean include(String host) {
		InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
		for (List<?> entry : this.entries) {
			String name = String.valueOf(entry.get(1)).toLowerCase(Locale.ROOT);
			boolean same = (address != null)
					? IP.equals(entry.get(0)) && address.equals(NetUtil.createInetAddressFromIpAddressString(name))
					: DNS.equals(entry.get(0)) && matches(name, host);
			if (same) {
				return true;
			}
		}
		return false;
	}

	private static boolean matches(String name, String host) {
		if (!name.startsWith("*.")) {
			return name.equals(host);
		}
		// A wildcard stands for exactly one label.
		int dot = host.indexOf('.');
		return dot > 0 && host.substring(dot).equals(name.substring(1));
	}

}
