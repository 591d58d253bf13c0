package io.clusterboot.internal.transport.grpc;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

import io.clusterboot.internal.protocol.Disconnect;
import org.jspecify.annotations.Nullable;

/**
 * A request of an operator and its one response. It has the limits of a request of an
 * unknown node.
 */
final class ManagementCall extends PeerStream {

	private final @Nullable Function<byte[], CompletableFuture<byte[]>> service;

	private final @Nullable String peerName;

	ManagementCall(Side side, @Nullable Function<byte[], CompletableFuture<byte[]>> service,
			@Nullable String peerName) {
		super(side, (ended) -> {
		});
		this.service = service;
		this.peerName = peerName;
	}

	@Override
	void onMessage(byte[] message) {
		cancelHandshakeTimeout();
		String problem = (this.peerName != null) ? findCertificateProblem(this.peerName) : null;
		if (problem != null || this.service == null) {
			fail(Disconnect.SECURITY, Objects.requireNonNullElse(problem, "the cluster endpoint is not exposed"));
			return;
		}
		Future<?> unused = this.service.apply(message).whenComplete((response, failure) -> onLoop(() -> {
			if (failure != null) {
				fail(Disconnect.RESET, String.valueOf(failure.getMessage()));
			}
			else if (!hasEnded()) {
				transmit(response);
				close("");
			}
		}));
	}

	@Override
	void onHalfClose() {
		// follows the request, and precedes the response
	}

	@Override
	void onHandshakeTimeout() {
		fail(Disconnect.UNREACHABLE, "no request in time");
	}

	@Override
	void onEnd(Disconnect reason, String detail) {
		// A response that comes later is dropped.
	}

}
