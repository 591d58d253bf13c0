package io.clusterboot.benchmarks.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.settings.ClusterSettings;

/**
 * Two members of Cluster Boot. The receiver counts one-way messages and returns the
 * payload of requests.
 */
final class ClusterBootMessaging implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final MessagingSettings SETTINGS = MessagingSettings.builder()
		.maxPayloadBytes(1024 * 1024)
		.queueBytes(8 * 1024 * 1024)
		.windowBytes(1024 * 1024)
		.maxOutstandingAsks(10_000)
		.askTimeout(TIMEOUT)
		.connectTimeout(Duration.ofSeconds(5))
		.whenFull(MessagingSettings.WhenFull.BLOCK)
		.build();

	private final ExecutorService executor = Executors.newCachedThreadPool();

	private final AtomicLong received = new AtomicLong();

	private final Node sender;

	private final Node receiver;

	private final NodeId to;

	/** Starts two nodes and waits until both are UP. */
	ClusterBootMessaging() throws InterruptedException {
		this.sender = start(List.of());
		this.receiver = start(List.of(this.sender.runtime.self().address()));
		HandlerRegistration count = HandlerRegistration.of("count", (message) -> {
			this.received.lazySet(this.received.get() + 1);
			return null;
		}, byte[].class);
		HandlerRegistration echo = HandlerRegistration.of("echo", IncomingMessage::payload, byte[].class);
		this.receiver.messenger.handle(count);
		this.receiver.messenger.handle(echo);
		Members.awaitFormation(this.sender.runtime, 2);
		Members.awaitFormation(this.receiver.runtime, 2);
		this.to = this.receiver.runtime.self();
	}

	private Node start(List<NodeAddress> seeds) {
		GrpcTransport transport = new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		});
		ClusterSettings settings = ClusterSettings.builder()
			.address(new NodeAddress(Members.HOST, 0))
			.seedNodes(seeds)
			.build();
		ClusterRuntime runtime = new ClusterRuntime(settings, transport);
		Messenger messenger = new DefaultMessenger(runtime, transport.conversations(), SETTINGS, new Codecs(List.of()),
				this.executor);
		runtime.join();
		return new Node(runtime, messenger);
	}

	void tell(byte[] payload) {
		this.sender.messenger.tell(this.to, "count", payload, Map.of());
	}

	long received() {
		return this.received.get();
	}

	CompletionStage<byte[]> ask(byte[] payload) {
		return this.sender.messenger.ask(this.to, "echo", payload, Map.of(), byte[].class, TIMEOUT);
	}

	void call(byte[] payload) throws InterruptedException {
		this.sender.messenger.call(this.to, "echo", payload, Map.of(), byte[].class, TIMEOUT);
	}

	@Override
	public void close() {
		for (Node node : List.of(this.sender, this.receiver)) {
			node.messenger.close();
			node.runtime.close();
		}
		this.executor.shutdownNow();
	}

	private record Node(ClusterRuntime runtime, Messenger messenger) {
	}

}
