package io.clusterboot.system;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import io.clusterboot.Cluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.grpc.ClusterNameResolverProvider;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Makes a {@link Replica} call other members once, and returns the answer or the failure.
 * The answer of a member is its address.
 */
@RestController
class CallController implements DisposableBean {

	static final String ROLE = "callee";

	static final int GRPC_PORT = 9090;

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	/** Its answer is the description of the status. */
	private static final MethodDescriptor<String, String> WHO = MethodDescriptor.newBuilder(new Empty(), new Empty())
		.setType(MethodDescriptor.MethodType.BIDI_STREAMING)
		.setFullMethodName("test/who")
		.build();

	private final Cluster cluster;

	private final Messenger messenger;

	private final ClusterLocks locks;

	private final Server server;

	private final ManagedChannel channel;

	CallController(Cluster cluster, Messenger messenger, ClusterLocks locks, ClusterNameResolverProvider provider)
			throws IOException {
		this.cluster = cluster;
		this.messenger = messenger;
		this.locks = locks;
		messenger.handle(HandlerRegistration.of("who", (message) -> self(), String.class));
		this.server = ServerBuilder.forPort(GRPC_PORT)
			.addService(ServerServiceDefinition.builder("test").addMethod(WHO, (call, headers) -> {
				call.close(Status.OK.withDescription(self()), new Metadata());
				return new ServerCall.Listener<String>() {
				};
			}).build())
			.build()
			.start();
		this.channel = ManagedChannelBuilder.forTarget(provider.getDefaultScheme() + ":///" + ROLE)
			.usePlaintext()
			.build();
	}

	private String self() {
		return this.cluster.self().address().toString();
	}

	@GetMapping("/ask")
	String ask(@RequestParam("member") String member) throws InterruptedException {
		NodeId id = this.cluster.state().member(NodeAddress.parse(member)).orElseThrow().id();
		try {
			return this.messenger.<String>ask(id, "who", "", Map.of(), String.class, TIMEOUT).get();
		}
		catch (ExecutionException ex) {
			return ex.getCause().toString();
		}
	}

	@GetMapping("/lock")
	String lock() throws InterruptedException {
		try (ClusterLock lock = this.locks.acquire("free", TIMEOUT)) {
			return lock.name();
		}
		catch (LockNotAcquiredException ex) {
			return ex.toString();
		}
	}

	@GetMapping("/role")
	String callByRole() {
		CompletableFuture<String> answer = new CompletableFuture<>();
		this.channel
			.newCall(WHO,
					CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
			.start(new ClientCall.Listener<>() {

				@Override
				public void onClose(Status status, Metadata trailers) {
					answer.complete(status.getDescription());
				}

			}, new Metadata());
		return answer.join();
	}

	@Override
	public void destroy() {
		this.channel.shutdownNow();
		this.server.shutdownNow();
	}

	private static final class Empty implements MethodDescriptor.Marshaller<String> {

		@Override
		public InputStream stream(String value) {
			return InputStream.nullInputStream();
		}

		@Override
		public String parse(InputStream stream) {
			return "";
		}

	}

}
