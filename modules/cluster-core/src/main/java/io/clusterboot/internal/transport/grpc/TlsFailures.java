package io.clusterboot.internal.transport.grpc;

import java.nio.channels.ClosedChannelException;
import java.util.regex.Pattern;

import javax.net.ssl.SSLException;

import io.clusterboot.internal.secret.OtherSecretException;
import io.clusterboot.internal.secret.SecretTrust;
import org.jspecify.annotations.Nullable;

/**
 * Explains failures of TLS to operators. An alert of the other node does not state its
 * reason.
 */
final class TlsFailures {

	static final String SAME_TLS = "set clusterboot.security.secret on all members, or clusterboot.ssl.bundle on all members";

	static final String PEER_USES_TLS = "it uses TLS and this member does not: " + SAME_TLS;

	static final String PEER_USES_PLAIN_TEXT = "it uses plain text and this member uses TLS: " + SAME_TLS;

	private static final Pattern ABANDONED = Pattern.compile("AEAD cipher fragment \\(2\\)|close_notify|user_canceled");

	private TlsFailures() {
	}

	/** Explains the failure of a connection that this node has dialled. */
	static String ofDialled(String failure) {
		return isRejection(failure) ? rejected(failure) + ". With a shared secret, " + SecretTrust.DIFFERS : failure;
	}

	/** Explains the failure of a connection that this node has accepted. */
	static String ofAccepted(String failure, boolean usesSecret) {
		if (!isRejection(failure)) {
			return failure;
		}
		return usesSecret ? SecretTrust.DIFFERS + ", or the other node uses certificates" : rejected(failure);
	}

	/**
	 * Returns whether the dialling node has given up a handshake, as it does when this
	 * node is busy with its start. If it has no keys yet, its alert of two bytes is not
	 * encrypted, which the JDK reports as a fragment that is too short.
	 */
	static boolean isAbandoned(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof ClosedChannelException
					|| ABANDONED.matcher(String.valueOf(cause.getMessage())).find()) {
				return true;
			}
		}
		return false;
	}

	/** Returns whether a failure is about the identity of one of the two nodes. */
	static boolean isAboutIdentity(String failure) {
		return failure.contains("certificate") || failure.contains("secret");
	}

	/**
	 * Returns whether a failure shows that the dialled node has another secret. Either
	 * this node has refused its key, or it has refused the key of this node. A client
	 * presents its key only to a server that it trusts, so the alert is from a node with
	 * a secret. The JDK reports an alert only as text.
	 */
	static boolean showsOtherSecret(@Nullable Throwable failure, boolean usesSecret) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof OtherSecretException || (usesSecret && cause instanceof SSLException
					&& isRejection(String.valueOf(cause.getMessage())))) {
				return true;
			}
		}
		return false;
	}

	private static boolean isRejection(String failure) {
		return failure.matches(".*Received fatal alert: .*(certificate|unknown_ca).*");
	}

	private static String rejected(String failure) {
		return "the other node rejects the certificate of this member, and logs the reason (" + failure + ")";
	}

}
