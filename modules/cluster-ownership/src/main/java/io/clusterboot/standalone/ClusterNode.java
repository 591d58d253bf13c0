package io.clusterboot.standalone;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.assembly.MessagingServices;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.joining.LoopbackSeeds;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.publishing.QuorumWarnings;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.secret.Secrets;
import io.clusterboot.internal.secret.SharedSecret;
import io.clusterboot.internal.sharing.Question;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessageCodec;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.topics.ClusterTopics;
import org.jspecify.annotations.Nullable;

/**
 * Makes an application without Spring a member of a cluster. The node looks for its
 * cluster as soon as you start it, and leaves the cluster when you close it.
 * <p>
 * A Spring Boot application does not need this class, because the starter makes it a
 * member.
 */
public final class ClusterNode implements AutoCloseable {

	private final ClusterRuntime cluster;

	private final ExecutorService executor;

	private final Messenger messenger;

	private final ShutdownSequence shutdown;

	private final MessagingServices messagingServices;

	private final OwnershipServices ownershipServices;

	private final DefaultClusterTopics topics;

	private final AtomicBoolean closed = new AtomicBoolean();

	private ClusterNode(Builder from) {
		TlsMaterial tls = (from.secrets != null) ? TlsMaterial.of(from.secrets.deriveKeys(from.settings.name()))
				: from.tls;
		GrpcTransport transport = new GrpcTransport(tls, (server) -> {
		}, (channel) -> {
		}, from.messaging.maxPayloadBytes());
		if (!from.directWrites) {
			transport.disableDirectWrites();
		}
		try {
			this.cluster = new ClusterRuntime(from.settings, transport, from.leaseStore);
		}
		catch (InvalidSettingException ex) {
			transport.close();
			throw ex;
		}
		QuorumWarnings.log(Loggers.MEMBERSHIP, from.settings, true,
				"If it has certainly ended, Cluster.takeOver() ends the wait");
		this.executor = Executors.newCachedThreadPool((task) -> {
			Thread thread = new Thread(task, "cluster-message");
			thread.setDaemon(true);
			return thread;
		});
		Codecs codecs = new Codecs(from.codecs);
		this.messenger = new DefaultMessenger(this.cluster, transport.conversations(), from.messaging, codecs,
				this.executor);
		this.shutdown = new ShutdownSequence(this.cluster, from.settings.shutdownTimeout());
		this.messagingServices = new MessagingServices(this.cluster, this.messenger, this.shutdown);
		Question.CACHE.answer(this.messenger, (name) -> List.of());
		this.topics = new DefaultClusterTopics(this.cluster, this.messenger, codecs, from.messaging.maxPayloadBytes(),
				this.executor, () -> !transport.conversations().isEventLoopThread(), () -> null);
		this.shutdown.node().onShutdown(ShutdownStage.TOPICS, this.topics::finish);
		this.ownershipServices = new OwnershipServices(this.cluster, this.messenger, from.messaging.maxPayloadBytes(),
				this.shutdown, (event) -> {
				});
	}

	/**
	 * Starts a node without TLS, a witness or message handlers. Its address and its bind
	 * host must be on loopback, so that only processes on the same machine can reach it.
	 * @param settings the member's settings
	 * @return the node, which looks for its cluster in the background
	 * @throws io.clusterboot.BindFailedException if the port cannot be bound
	 */
	public static ClusterNode start(ClusterSettings settings) {
		return builder(settings).start();
	}

	/** Returns a builder for a node, which {@link Builder#start} starts. */
	public static Builder builder(ClusterSettings settings) {
		return new Builder(settings);
	}

	/** Returns the cluster as this member sees it. */
	public Cluster cluster() {
		return this.cluster;
	}

	/** Returns this member's messenger. */
	public Messenger messenger() {
		return this.messenger;
	}

	/** Returns the topics of the cluster. */
	public ClusterTopics topics() {
		return this.topics;
	}

	/** Returns the singletons of the cluster. */
	public Ownership ownership() {
		return this.ownershipServices.ownership();
	}

	/** Returns the locks of the cluster. */
	public ClusterLocks locks() {
		return this.ownershipServices.locks();
	}

	/**
	 * Stops this member's singletons, waits until its locks are released and its last
	 * topic messages are sent, leaves the cluster, waits until pending messages are
	 * handled, and stops. Each of these steps takes up to
	 * {@link ClusterSettings#shutdownTimeout()}; if that timeout is 0, the member stops
	 * at once.
	 */
	@Override
	public void close() {
		if (!this.closed.compareAndSet(false, true)) {
			return;
		}
		try {
			for (ShutdownStage stage : ShutdownStage.values()) {
				await(this.shutdown.stop(stage));
			}
		}
		finally {
			stop();
		}
	}

	private static void await(Future<?> stage) {
		try {
			stage.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("The shutdown of the member failed", ex.getCause());
		}
	}

	private void stop() {
		this.ownershipServices.close();
		this.topics.close();
		this.messagingServices.close();
		this.messenger.close();
		this.cluster.close();
		this.executor.shutdownNow();
	}

	/**
	 * Prepares a {@link ClusterNode}. Not thread-safe.
	 */
	public static final class Builder {

		private final ClusterSettings settings;

		private final List<HandlerRegistration> handlers = new ArrayList<>();

		private final List<MessageCodec> codecs = new ArrayList<>();

		private MessagingSettings messaging = MessagingSettings.DEFAULT;

		private @Nullable TlsMaterial tls;

		private @Nullable Secrets secrets;

		private boolean insecure;

		private boolean directWrites = true;

		private @Nullable LeaseStore leaseStore;

		private Builder(ClusterSettings settings) {
			this.settings = settings;
		}

		/**
		 * Uses mutual TLS with a secret that all members share. Without TLS, a member
		 * must be reachable only from its own machine, unless you call {@link #insecure}.
		 * @param secret at least 32 printable ASCII characters, such as the output of
		 * {@code openssl rand -hex 32}
		 * @param acceptedSecrets further secrets that this member accepts from other
		 * members while the secret is rotated
		 * @return this builder
		 * @throws InvalidSettingException if one of the values is not a valid secret
		 */
		public Builder secret(String secret, String... acceptedSecrets) {
			this.secrets = new Secrets(
					SharedSecret.of("secret", Objects.requireNonNull(secret, "'secret' must not be null")),
					Stream.of(acceptedSecrets)
						.map((accepted) -> SharedSecret.of("acceptedSecrets", accepted))
						.toList());
			return this;
		}

		/**
		 * Uses mutual TLS with certificates instead of a {@link #secret}.
		 * @param keyManagers this member's certificate and private key
		 * @param trustManagers the authorities whose certificates this member trusts
		 * @return this builder
		 */
		public Builder tls(KeyManager[] keyManagers, TrustManager[] trustManagers) {
			this.tls = new TlsMaterial(List.of(keyManagers), List.of(trustManagers));
			return this;
		}

		/**
		 * Allows connections from other machines without TLS. Any process that reaches
		 * the port can then join the cluster and declare members DOWN, so use this method
		 * only in a network that you trust.
		 * @return this builder
		 */
		public Builder insecure() {
			this.insecure = true;
			return this;
		}

		/**
		 * Sets whether a thread may write a small message directly to the socket. That is
		 * faster, but uses Netty's internals. Otherwise gRPC writes all messages.
		 * @param directWrites true by default
		 * @return this builder
		 */
		public Builder directWrites(boolean directWrites) {
			this.directWrites = directWrites;
			return this;
		}

		/** Sets the witness of {@link QuorumMode#WITNESS}. */
		public Builder leaseStore(LeaseStore leaseStore) {
			this.leaseStore = leaseStore;
			return this;
		}

		public Builder messaging(MessagingSettings messaging) {
			this.messaging = messaging;
			return this;
		}

		/** Adds a codec for payloads that are not text, bytes or protobuf messages. */
		public Builder codec(MessageCodec codec) {
			this.codecs.add(codec);
			return this;
		}

		/** Adds a handler that is registered before the first message arrives. */
		public Builder handler(HandlerRegistration handler) {
			this.handlers.add(handler);
			return this;
		}

		/**
		 * Starts the node.
		 * @return the node, which looks for its cluster in the background
		 * @throws io.clusterboot.BindFailedException if the port cannot be bound
		 * @throws InvalidSettingException if other machines can reach the node, and none
		 * of {@link #secret}, {@link #tls} and {@link #insecure} was called, or if the
		 * node has both a secret and certificates
		 */
		public ClusterNode start() {
			boolean reachable = !this.settings.address().isLoopback()
					|| !new NodeAddress(this.settings.bindHost(), this.settings.bindPort()).isLoopback();
			if (this.secrets != null && this.tls != null) {
				throw new InvalidSettingException("secret", "a member uses either secret(...) or tls(...)");
			}
			if (reachable && this.secrets == null && this.tls == null && !this.insecure) {
				throw new InvalidSettingException("address", "other machines can reach " + this.settings.address()
						+ " without TLS. Call secret(...), tls(...), or insecure() in a network that you trust");
			}
			LoopbackSeeds.checkContactPoints(this.settings);
			ClusterNode node = new ClusterNode(this);
			try {
				this.handlers.forEach(node.messenger::handle);
				node.cluster.join();
				return node;
			}
			catch (RuntimeException ex) {
				node.stop();
				throw ex;
			}
		}

	}

}
