package io.clusterboot.internal.entities;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.assembly.MessagingServices;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.MailboxLimits;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.messaging.Answers;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.testsupport.Patience;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Real nodes in this process, whose entities run the scripts that a test passes to them.
 */
final class EntityNodes implements AutoCloseable {

	static final String TYPE = "Probe";

	/** Lines such as "activate a". */
	final Queue<String> events = new ConcurrentLinkedQueue<>();

	final List<Node> nodes = new ArrayList<>();

	private final Map<String, Script> scripts = new ConcurrentHashMap<>();

	private final AtomicLong scriptNumbers = new AtomicLong();

	EntitySettings settings = new EntitySettings(Patience.or(EntitySettings.DEFAULT.timeout()), MailboxLimits.DEFAULT);

	List<String> types = List.of(TYPE);

	Duration shutdownTimeout = Patience.or(Duration.ofSeconds(10));

	Node startCaller() {
		Node node = new Node();
		this.nodes.add(node);
		await(() -> node.cluster.state().selfMember().filter((self) -> self.status() == MemberStatus.UP).isPresent());
		// so the first node leads, whatever the ports are
		await(() -> node.cluster.state().leader() != null);
		return node;
	}

	Node startHost() {
		Node node = startCaller();
		node.entities.host(this.types.stream()
			.map((type) -> new EntityType(type, Duration.ofMinutes(2), null, () -> new Probe(node),
					(probe) -> this.events.add("destroy " + ((Probe) probe).context.id()),
					Map.of("run", new RunScript()), null, null))
			.toList());
		await(() -> this.nodes.stream()
			.allMatch((other) -> Hosts.of(other.cluster.state(), TYPE).up().contains(node.cluster.self())));
		return node;
	}

	static void await(BooleanSupplier condition) {
		long deadline = System.nanoTime() + Patience.or(Duration.ofSeconds(40)).toNanos();
		while (!condition.getAsBoolean()) {
			assertThat(deadline - System.nanoTime()).as("time left for the condition").isPositive();
			LockSupport.parkNanos(2_000_000);
		}
	}

	@Override
	public void close() {
		List.copyOf(this.nodes).forEach(Node::kill);
	}

	interface Script {

		Object run(Probe probe) throws Exception;

	}

	final class Probe implements EntityLifecycle {

		final Node node;

		EntityContext context;

		int count;

		Probe(Node node) {
			this.node = node;
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
			EntityNodes.this.events.add("activate " + context.id());

		}

		@Override
		public void passivate() {
			EntityNodes.this.events.add("passivate " + this.context.id());
		}

	}

	/** It declares IOException. */
	private final class RunScript implements EntityMethod {

		@Override
		public Object[] decode(Arguments arguments) {
			return new Object[] { Objects.requireNonNull(
					EntityNodes.this.scripts.remove(new String(arguments.values().get(0), StandardCharsets.UTF_8)),
					"the call runs twice") };
		}

		@Override
		public Object invoke(Object entity, Object[] arguments) throws Exception {
			return ((Script) arguments[0]).run((Probe) entity);
		}

		@Override
		public byte[] encode(Object result) {
			return result.toString().getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public boolean declares(Throwable failure) {
			return failure instanceof IOException;
		}

		@Override
		public boolean isAsynchronous() {
			return false;
		}

	}

	final class Node {

		final ClusterRuntime cluster;

		final Messenger messenger;

		final OwnershipServices ownership;

		final EntityRuntime entities;

		final ShutdownSequence shutdown;

		private final MessagingServices messaging;

		private final ExecutorService executor = Executors.newCachedThreadPool();

		private Node() {
			int maxPayloadBytes = MessagingSettings.DEFAULT.maxPayloadBytes();
			GrpcTransport transport = new GrpcTransport(null, (server) -> {
			}, (channel) -> {
			}, maxPayloadBytes);
			this.cluster = new ClusterRuntime(Patience.settings()
				.name("entities")
				.address(new NodeAddress("127.0.0.1", 0))
				.seedNodes(
						EntityNodes.this.nodes.stream().limit(1).map((seed) -> seed.cluster.self().address()).toList())
				.build(), transport);
			this.messenger = new DefaultMessenger(this.cluster, transport.conversations(), MessagingSettings.DEFAULT,
					new Codecs(List.of()), this.executor);
			this.shutdown = new ShutdownSequence(this.cluster, EntityNodes.this.shutdownTimeout);
			this.messaging = new MessagingServices(this.cluster, this.messenger, this.shutdown);
			this.ownership = new OwnershipServices(this.cluster, this.messenger, maxPayloadBytes, this.shutdown,
					(event) -> {
					});
			this.entities = MemberEntities.create(this.ownership, EntityNodes.this.settings, this.executor, null);
			this.cluster.bind();
			this.cluster.join();
		}

		String call(String id, Script script) {
			return Answers.await(send(id, 0, CallChain.current(true), script));
		}

		CompletableFuture<String> send(String id, Script script) {
			return send(id, 0, CallChain.current(false), script);
		}

		CompletableFuture<String> send(String id, int bytes, CallChain chain, Script script) {
			return send(new EntityKey(TYPE, id), bytes, chain, script);
		}

		CompletableFuture<String> send(EntityKey entity, int bytes, CallChain chain, Script script) {
			String name = String.valueOf(EntityNodes.this.scriptNumbers.incrementAndGet());
			EntityNodes.this.scripts.put(name, script);
			return this.entities
				.call(new EntityCall(entity, "run",
						new Arguments(List.of(name.getBytes(StandardCharsets.UTF_8), new byte[bytes])), chain))
				.thenApply((result) -> (result != null) ? new String(result, StandardCharsets.UTF_8) : null);
		}

		EntityStatistics statistics() {
			return this.entities.statistics().get(0);
		}

		void stop() {
			Stream.of(ShutdownStage.values()).forEach((stage) -> this.shutdown.stop(stage).join());
			kill();
		}

		void kill() {
			EntityNodes.this.nodes.remove(this);
			this.messaging.close();
			this.messenger.close();
			this.entities.close();
			this.ownership.close();
			this.cluster.close();
			this.executor.shutdownNow();
		}

	}

}
