package io.clusterboot.internal.transport.grpc;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.transport.MemberLookup;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.testsupport.Patience;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node whose name server belongs to the test. It accepts the conversations that are
 * meant for it.
 */
final class NamedNode implements AutoCloseable {

	static final Duration TIMEOUT = Patience.LIMIT;

	static final String OPENED = "opened";

	final GrpcTransport transport;

	final ClusterRuntime runtime;

	NamedNode(ClusterSettings settings, @Nullable TlsMaterial tls, MemberLookup names) {
		this.transport = new GrpcTransport(tls, (server) -> {
		}, (channel) -> {
		}, GrpcTransport.PAYLOAD_BYTES, names);
		this.runtime = new ClusterRuntime(settings, this.transport);
		this.transport.conversations().serve((hello, conversation) -> {
			if (hello.to().equals(id())) {
				conversation.accept(new Outcome(new CompletableFuture<>()), 1024);
			}
			else {
				conversation.reject("this is " + id());
			}
		});
		this.runtime.join();
	}

	NodeId id() {
		return this.runtime.self();
	}

	/** Waits until this node sees another one as UP. */
	void awaitUp(NamedNode other) {
		await(other.runtime.state().self().address() + " is UP",
				() -> this.runtime.state()
					.member(other.id())
					.filter((member) -> member.status() == MemberStatus.UP)
					.isPresent());
	}

	/** Dials once, and returns {@link #OPENED} or the failure. */
	String call(NodeId member) {
		return call(member, this.transport);
	}

	/** Dials through a transport, in the name of this node. */
	String call(NodeId member, GrpcTransport through) {
		ClusterState state = this.runtime.state();
		CompletableFuture<String> result = new CompletableFuture<>();
		Conversation conversation = through.conversations()
			.dial(member.address(), new ConversationHello(Objects.requireNonNull(state.clusterId()), id(), member),
					new Outcome(result));
		assertThat(result).succeedsWithin(TIMEOUT);
		conversation.close("done");
		return result.join();
	}

	static void await(String what, BooleanSupplier condition) {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		while (!condition.getAsBoolean()) {
			assertThat(System.nanoTime() - deadline).as(what).isNegative();
			LockSupport.parkNanos(5_000_000);
		}
	}

	@Override
	public void close() {
		this.runtime.close();
	}

	private record Outcome(CompletableFuture<String> result) implements Conversation.Listener {

		@Override
		public void onOpened() {
			this.result.complete(OPENED);
		}

		@Override
		public void onReady() {
		}

		@Override
		public void onMessages(List<Envelope> envelopes) {
		}

		@Override
		public void onSendingStopped() {
		}

		@Override
		public void onClosed(String detail) {
			this.result.complete(detail);
		}

	}

}
