package io.clusterboot.internal.spring.websocket;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

import org.springframework.session.Session;

/**
 * An HTTP session as a request, such as the handshake of a socket, has found it.
 *
 * @param id the id of the session, which is a credential
 * @param firstHash the hash of the id that the session had before any login changed it
 * @param authenticated whether Spring Security has stored a user in it
 */
record Login(String id, String firstHash, boolean authenticated) {

	/** The attribute by which a logout finds the sockets of the session's former ids. */
	static final String FIRST_HASH = "clusterboot.first-id-hash";

	private static final String USER = "SPRING_SECURITY_CONTEXT";

	/** Spring Security's registry only marks a session, until its next request. */
	private static final String EXPIRED = "org.springframework.session.security.SpringSessionBackedSessionInformation.EXPIRED";

	static Login of(HttpSession session) {
		return of(session.getId(), session.getAttribute(FIRST_HASH), hasUser(session));
	}

	static Login of(String id, @Nullable Object firstHash, boolean authenticated) {
		return new Login(id, (firstHash instanceof String hash) ? hash : hashOf(id), authenticated);
	}

	static boolean hasUser(HttpSession session) {
		return Collections.list(session.getAttributeNames()).contains(USER);
	}

	/** Returns what stands for the session in messages. */
	List<String> hashes() {
		return Stream.of(hashOf(this.id), this.firstHash).distinct().toList();
	}

	/** Reads only the names of attributes, as their values would be deserialized. */
	boolean continuesIn(@Nullable Session session) {
		return session != null && !session.getAttributeNames().contains(EXPIRED)
				&& (!this.authenticated || session.getAttributeNames().contains(USER));
	}

	private static String hashOf(String id) {
		try {
			byte[] bytes = id.getBytes(StandardCharsets.UTF_8);
			return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Each JVM has SHA-256", ex);
		}
	}

}
