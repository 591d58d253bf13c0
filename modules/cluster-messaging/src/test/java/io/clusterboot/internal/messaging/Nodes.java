package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.testsupport.Patience;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.fail;

/**
 * A cluster of real nodes on loopback that exchange messages.
 */
public final class Nodes implements AutoCloseable {

	private final MessagingSettings settings;

	private final @Nullable TlsMaterial tls;

	private final ExecutorService executor = Executors.newCachedThreadPool((task) -> {
		Thread thread = new Thread(task, "handlers");
		thread.setDaemon(true);
		return thread;
	});

	private final List<Node> nodes = new ArrayList<>();

	public Nodes(int count) {
		this(count, patientSettings());
	}

	public Nodes(int count, MessagingSettings settings) {
		this(count, settings, null);
	}

	public Nodes(int count, MessagingSettings settings, @Nullable TlsMaterial tls) {
		this.settings = settings;
		this.tls = tls;
		for (int i = 0; i < count; i++) {
			add();
		}
		awaitUp(count);
	}

	/** Returns the defaults, without short timeouts in a test without a tag. */
	public static MessagingSettings patientSettings() {
		return Patience.isNeeded() ? MessagingSettings.DEFAULT.toBuilder()
			.askTimeout(Patience.LIMIT)
			.connectTimeout(Duration.ofMinutes(1))
			.build() : MessagingSettings.DEFAULT;
	}

	public Node add() {
		return add(this.settings);
	}

	/** Adds a node with other settings. */
	public Node add(MessagingSettings settings) {
		return add(settings, UnaryOperator.identity());
	}

	/** Adds a node whose conversations are decorated. */
	public Node add(MessagingSettings settings, UnaryOperator<Conversations> decorator) {
		GrpcTransport transport = new GrpcTransport(this.tls, (server) -> {
		}, (channel) -> {
		}, settings.maxPayloadBytes());
		List<NodeAddress> seeds = this.nodes.isEmpty() ? List.of() : List.of(this.nodes.get(0).id().address());
		ClusterSettings cluster = Patience.settings().address(new NodeAddress("127.0.0.1", 0)).seedNodes(seeds).build();
		ClusterRuntime runtime = new ClusterRuntime(cluster, transport);
		Messenger messenger = new DefaultMessenger(runtime, decorator.apply(transport.conversations()), settings,
				new Codecs(List.of()), this.executor);
		runtime.join();
		Node node = new Node(runtime, messenger);
		this.nodes.add(node);
		return node;
	}

	/** Lets the present nodes announce their offers. Otherwise these are unknown. */
	public Nodes announcing() {
		this.nodes.forEach((node) -> node.runtime.services().offers().announce());
		return this;
	}

	public Node node(int index) {
		return this.nodes.get(index);
	}

	public void awaitUp(int count) {
		await(count + " are UP",
				() -> this.nodes.stream()
					.allMatch((node) -> node.runtime.state()
						.members()
						.stream()
						.filter((member) -> member.status() == MemberStatus.UP)
						.count() == count));
	}

	public static void await(String what, BooleanSupplier condition) {
		long deadline = System.nanoTime() + Patience.or(Duration.ofSeconds(20)).toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - deadline > 0) {
				fail("Not in time: " + what);
			}
			Thread.onSpinWait();
			try {
				Thread.sleep(5);
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}
	}

	@Override
	public void close() {
		this.nodes.forEach(Node::close);
		this.executor.shutdownNow();
	}

	public record Node(ClusterRuntime runtime, Messenger messenger) {

		public NodeId id() {
			return this.runtime.self();
		}

		public void close() {
			this.messenger.close();
			this.runtime.close();
		}

	}

}
