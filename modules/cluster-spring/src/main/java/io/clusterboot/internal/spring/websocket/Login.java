package io.clusterboot.internal.spring.websocket;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

import org.jspecify.annotations.Nullable;

import org.springframework.session.Session;

/**
 * An HTTP session as the handshake of a socket has found it.
 *
 * @param id the id of the session, which is a credential
 * @param hash stands for the id in messages
 * @param authenticated whether Spring Security has stored a user in it
 */
record Login(String id, String hash, boolean authenticated) {

	static final String USER = "SPRING_SECURITY_CONTEXT";

	/** Spring Security's registry only marks a session, until its next request. */
	private static final String EXPIRED = "org.springframework.session.security.SpringSessionBackedSessionInformation.EXPIRED";

	/** Reads only the names of attributes, as their values would be deserialized. */
	boolean continuesIn(@Nullable Session session) {
		return session != null && !session.getAttributeNames().contains(EXPIRED)
				&& (!this.authenticated || session.getAttributeNames().contains(USER));
	}

	static String hashOf(String id) {
		try {
			byte[] bytes = id.getBytes(StandardCharsets.UTF_8);
			return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Each JVM has SHA-256", ex);
		}
	}

}
