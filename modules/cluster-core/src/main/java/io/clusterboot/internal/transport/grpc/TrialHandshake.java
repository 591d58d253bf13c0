package io.clusterboot.internal.transport.grpc;

import java.nio.ByteBuffer;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;

/**
 * A handshake of a node with itself, in memory. It fails the start if the Java runtime
 * cannot use the keys of a secret. It also loads the code of TLS: on a slow machine, the
 * first queries would otherwise time out, and a node with a wrong secret would form a
 * group without learning that it is refused.
 */
final class TrialHandshake {

	/** Far more than the records of a handshake. */
	private static final int MAX_STEPS = 100;

	private static final int BUFFER_BYTES = 64 * 1024;

	private TrialHandshake() {
	}

	static void run(SslContext clientContext, SslContext serverContext) {
		SSLEngine client = clientContext.newEngine(ByteBufAllocator.DEFAULT);
		SSLEngine server = serverContext.newEngine(ByteBufAllocator.DEFAULT);
		ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
		ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
		try {
			client.beginHandshake();
			server.beginHandshake();
			// the server finishes last
			for (int i = 0; i < MAX_STEPS && server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING; i++) {
				step(client, toClient, toServer);
				step(server, toServer, toClient);
			}
			server.getSession().getPeerCertificates();
		}
		catch (SSLException ex) {
			throw new IllegalStateException("This Java runtime cannot use a shared secret, which needs TLS 1.3 with "
					+ "Ed25519. Check its security providers and jdk.tls.disabledAlgorithms: " + ex.getMessage(), ex);
		}
	}

	private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
		switch (engine.getHandshakeStatus()) {
			case NEED_TASK -> engine.getDelegatedTask().run();
			case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
			default -> {
				engine.unwrap(in.flip(), ByteBuffer.allocate(BUFFER_BYTES));
				in.compact();
			}
		}
	}

}
