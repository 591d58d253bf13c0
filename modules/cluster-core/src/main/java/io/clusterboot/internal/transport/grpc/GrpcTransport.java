package io.clusterboot.internal.transport.grpc;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.StreamSupport;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.node.AnnouncedAddresses;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.secret.Secrets;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.MemberLookup;
import io.clusterboot.internal.transport.NodeMonitor;
import io.clusterboot.internal.transport.NodeMonitors;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.settings.ClusterSettings;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import org.jspecify.annotations.Nullable;

/**
 * The network of a node over gRPC. Links and conversations are bidirectional streams, and
 * calls are unary. All that this node opens to a peer share one HTTP/2 connection. Only
 * the side that dialled can open a stream, so two nodes have up to two connections. The
 * node listens on one port for all of them.
 */
public final class GrpcTransport implements Transport {

	/** The default maximum payload of an application message. */
	public static final int PAYLOAD_BYTES = 1024 * 1024;

	private static final long CLOSE_TIMEOUT_MS = 800;

	private final Notices notices = new Notices();

	private final NodeMonitors monitors = new NodeMonitors();

	private final @Nullable ReloadableTls tls;

	private final Consumer<? super NettyServerBuilder> serverCustomizer;

	private final EventLoopGroup loops;

	private final EventLoopLagMonitor lagMonitor;

	final Sockets sockets = new Sockets(this::isLate);

	private final ChannelFactory factory;

	private final ChannelPool channels;

	private final Routes routes;

	private final GrpcConversations conversations;

	final UnverifiedConnections unverified;

	final Map<Long, GrpcLink> links = new ConcurrentHashMap<>();

	private final Map<Long, IncomingCall> calls = new ConcurrentHashMap<>();

	private final AtomicLong lastAccepted = new AtomicLong();

	private volatile Consumer<Input> inputs = (input) -> {
	};

	private volatile @Nullable Function<byte[], CompletableFuture<byte[]>> management;

	private volatile Timing timing = new Timing(ClusterSettings.builder().build());

	private volatile boolean closed;

	private @Nullable Server server;

	private volatile List<String> ipAddresses = List.of();

	/**
	 * Creates a transport.
	 * @param tls material for mutual TLS; null for plain text
	 * @param serverCustomizer is applied last to the server
	 * @param channelCustomizer is applied last to each channel
	 */
	public GrpcTransport(@Nullable TlsMaterial tls, Consumer<? super NettyServerBuilder> serverCustomizer,
			Consumer<? super NettyChannelBuilder> channelCustomizer) {
		this(tls, serverCustomizer, channelCustomizer, PAYLOAD_BYTES);
	}

	/**
	 * Creates a transport.
	 * @param tls material for mutual TLS; null for plain text
	 * @param serverCustomizer is applied last to the server
	 * @param channelCustomizer is applied last to each channel
	 * @param payloadBytes the largest payload of an application's message
	 */
	public GrpcTransport(@Nullable TlsMaterial tls, Consumer<? super NettyServerBuilder> serverCustomizer,
			Consumer<? super NettyChannelBuilder> channelCustomizer, int payloadBytes) {
		this(tls, serverCustomizer, channelCustomizer, payloadBytes, MemberLookup.BY_NAME);
	}

	GrpcTransport(@Nullable TlsMaterial tls, Consumer<? super NettyServerBuilder> serverCustomizer,
			Consumer<? super NettyChannelBuilder> channelCustomizer, int payloadBytes, MemberLookup names) {
		this((tls != null) ? new ReloadableTls(tls) : null, serverCustomizer, channelCustomizer, payloadBytes, names);
	}

	/**
	 * Creates a transport with a shared secret, and sets up its TLS on an executor.
	 * {@link #bind} waits for that, and fails if it has failed.
	 */
	public GrpcTransport(CompletableFuture<Secrets.Keys> keys, Executor executor,
			Consumer<? super NettyServerBuilder> serverCustomizer,
			Consumer<? super NettyChannelBuilder> channelCustomizer, int payloadBytes) {
		this(new ReloadableTls(keys, executor), serverCustomizer, channelCustomizer, payloadBytes,
				MemberLookup.BY_NAME);
	}

	private GrpcTransport(@Nullable ReloadableTls tls, Consumer<? super NettyServerBuilder> serverCustomizer,
			Consumer<? super NettyChannelBuilder> channelCustomizer, int payloadBytes, MemberLookup names) {
		this.tls = tls;
		this.serverCustomizer = serverCustomizer;
		this.unverified = new UnverifiedConnections(this.tls, this.notices, this.monitors, this::timing);
		this.loops = EventLoops.acquire();
		this.lagMonitor = new EventLoopLagMonitor((millis) -> emit(new Input.NetworkDelayed(millis)), this.monitors,
				this::isLate);
		this.factory = new ChannelFactory(this.tls, this.sockets, channelCustomizer, this::timing);
		this.channels = new ChannelPool(this.factory, this.loops, ChannelPool.ATTEMPT_TIMEOUT_MS);
		this.routes = new Routes(this.channels, names);
		this.conversations = new GrpcConversations(this.channels, this.routes, this.monitors, payloadBytes,
				this::timing);
		GrpcLogs.quieten();
	}

	/**
	 * Replaces the TLS material. Later handshakes use the new material; open connections
	 * stay.
	 * @param tls the new material
	 * @throws IllegalStateException if the transport was created without any
	 */
	public void reload(TlsMaterial tls) {
		if (this.tls == null) {
			throw new IllegalStateException("TLS cannot be enabled on a running transport");
		}
		this.tls.reload(tls);
	}

	/**
	 * Lets gRPC write all messages, so that interceptors see them. Otherwise links and
	 * conversations write past it. Call this before {@link #bind}.
	 */
	public void disableDirectWrites() {
		this.sockets.hide();
	}

	/** Returns when the certificate of this node expires; null if it has none. */
	public @Nullable Instant certificateExpiry() {
		return (this.tls != null) ? this.tls.expiry() : null;
	}

	@Override
	public void addMonitor(NodeMonitor monitor) {
		this.monitors.add(monitor);
	}

	@Override
	public NodeAddress bind(NodeAddress advertised, String bindHost, int bindPort, Consumer<Input> inputs) {
		this.inputs = inputs;
		ServerServiceDefinition service = ServerServiceDefinition.builder(Methods.SERVICE)
			.addMethod(Methods.LINK, (call, headers) -> accept(call, Refusal.LINK, this::acceptLink))
			.addMethod(Methods.CALL, (call, headers) -> accept(call, Refusal.CALL, this::acceptCall))
			.addMethod(Methods.MANAGE, (call, headers) -> accept(call, Refusal.CALL, this::acceptManagementCall))
			.addMethod(Methods.CONVERSE,
					(call, headers) -> accept(call, Refusal.CONVERSATION, this.conversations::accept))
			.build();
		Server listening = new PortListener(this.loops, (this.tls != null) ? this.tls.server() : null, this.unverified,
				this.sockets, this.conversations.frameBytes(), this.serverCustomizer)
			.listen(bindHost, bindPort, service);
		this.server = listening;
		NodeAddress address = (advertised.port() != 0) ? advertised : advertised.withPort(listening.getPort());
		this.routes.setOwnSockets(listening.getListenSockets());
		this.ipAddresses = OwnIpAddresses.of(address, listening.getListenSockets());
		return address;
	}

	@Override
	public void setTiming(Timing timing) {
		this.timing = timing;
	}

	private Timing timing() {
		return this.timing;
	}

	private boolean isLate() {
		return this.timing.lateness().isLate();
	}

	@Override
	public List<String> ipAddresses() {
		return this.ipAddresses;
	}

	@Override
	public void setAnnouncedAddresses(@Nullable AnnouncedAddresses addresses) {
		this.routes.setAnnounced(addresses);
	}

	@Override
	public MemberLookup lookup() {
		return this.routes::lookUpForApplication;
	}

	private ServerCall.Listener<byte[]> accept(ServerCall<byte[], byte[]> call, Refusal refusal,
			Function<PeerStream.Side, PeerStream> streams) {
		EventLoop loop = EventLoops.current(this.loops);
		SocketStream socketStream = this.sockets.identifyStream(call.getAttributes());
		if (!this.unverified.addStream(call)) {
			call.close(Status.UNAVAILABLE.withDescription("Too many pending streams"), new Metadata());
			return new ServerCall.Listener<>() {
			};
		}
		AcceptingSide side = new AcceptingSide(call, socketStream, loop, refusal, this.unverified);
		return side.start(streams.apply(side));
	}

	private GrpcLink acceptLink(PeerStream.Side side) {
		long number = this.lastAccepted.decrementAndGet();
		GrpcLink link = new GrpcLink(side, number, this::onInboundLinkInput, this.monitors,
				(ended) -> this.links.remove(number));
		this.links.put(number, link);
		return link;
	}

	private void onInboundLinkInput(Input input) {
		if (input instanceof Input.FrameReceived received && received.frame() instanceof Frame.Hello hello) {
			this.routes.prepare(hello.from().self().address());
		}
		emit(input);
	}

	/** Sets the service that answers operators. It is called on an event-loop thread. */
	public void serveManagement(Function<byte[], CompletableFuture<byte[]>> service) {
		this.management = service;
	}

	private ManagementCall acceptManagementCall(PeerStream.Side side) {
		return new ManagementCall(side, this.management, (this.tls != null) ? this.tls.peerName() : null);
	}

	private IncomingCall acceptCall(PeerStream.Side side) {
		long number = this.lastAccepted.decrementAndGet();
		IncomingCall call = new IncomingCall(side, number, this::emit, (ended) -> this.calls.remove(number));
		this.calls.put(number, call);
		return call;
	}

	/**
	 * Returns the number of refusals of a kind since the start. Each kind is logged at
	 * most once in 10 seconds.
	 * @param kind the kind
	 * @return the number, 0 or more
	 */
	public long refused(Refusal kind) {
		return this.notices.count(kind.notice());
	}

	/**
	 * Returns the conversations of this node, which carry application messages.
	 * @return the conversations
	 */
	public Conversations conversations() {
		return this.conversations;
	}

	@Override
	public void tryConversation(ConversationHello hello) {
		try {
			this.conversations.tryConversation(hello);
		}
		catch (IllegalStateException ex) {
			if (!this.closed) {
				throw ex;
			}
		}
	}

	@Override
	public void perform(Output.Network output) {
		if (this.closed) {
			return;
		}
		if (output instanceof Output.Send send) {
			GrpcLink link = this.links.get(send.link());
			if (link != null) {
				link.send(send.frame());
				this.lagMonitor.onFrameSent(link.loop());
			}
		}
		else if (output instanceof Output.Dial dial) {
			dial(dial);
		}
		else if (output instanceof Output.Close close) {
			GrpcLink link = this.links.remove(close.link());
			if (link != null) {
				link.close(close.reason());
			}
		}
		else if (output instanceof Output.Call call) {
			call(call);
		}
		else if (output instanceof Output.Reply reply) {
			IncomingCall call = this.calls.remove(reply.call());
			if (call != null) {
				call.reply(reply.response(), reply.mark());
			}
		}
	}

	private void dial(Output.Dial dial) {
		DiallingSide side;
		try {
			side = new DiallingSide(this.channels.acquire(this.routes.to(dial.address())), Methods.LINK,
					Limits.FRAME_BYTES);
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			emit(new Input.LinkClosed(dial.link(), Disconnect.UNREACHABLE, String.valueOf(ex.getMessage())));
			return;
		}
		GrpcLink link = new GrpcLink(side, dial.link(), this::emit, this.monitors,
				(ended) -> this.links.remove(dial.link()));
		this.links.put(dial.link(), link);
		side.start(link, this.timing.of(GrpcLink.OPEN_TIMEOUT));
		link.openWindow();
	}

	private void call(Output.Call call) {
		PeerConnection.Handle connection;
		try {
			connection = this.channels.acquire(this.routes.to(call.address()));
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			emit(new Input.CallFailed(call.call(), Disconnect.UNREACHABLE, String.valueOf(ex.getMessage())));
			return;
		}
		OutgoingCall.start(call, connection, this::emit);
	}

	@Override
	public CompletableFuture<Input> callDetached(Output.Call call) {
		CompletableFuture<Input> outcome = new CompletableFuture<>();
		ChannelPool pool = new ChannelPool(this.factory, EventLoops.acquire(), ChannelPool.ATTEMPT_TIMEOUT_MS);
		try {
			OutgoingCall.start(call, pool.open(this.routes.to(call.address())), outcome::complete);
		}
		catch (RuntimeException ex) {
			outcome.complete(new Input.CallFailed(call.call(), Disconnect.UNREACHABLE, ex.toString()));
		}
		return outcome.whenComplete((input, failure) -> EventLoops.release());
	}

	@Override
	public void handled(long link) {
		GrpcLink open = this.links.get(link);
		if (open != null) {
			open.handled(1);
		}
	}

	private void emit(Input input) {
		if (!this.closed) {
			this.inputs.accept(input);
		}
	}

	@Override
	public boolean hasDeadThread() {
		return StreamSupport.stream(this.loops.spliterator(), false).anyMatch(EventExecutor::isShuttingDown)
				&& !this.closed;
	}

	@Override
	public void close() {
		synchronized (this) {
			if (this.closed) {
				return;
			}
			this.closed = true;
		}
		try {
			this.links.values().forEach((link) -> link.close("this member is stopping"));
			this.conversations.close();
			shutdown();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			EventLoops.release();
		}
	}

	private void shutdown() throws InterruptedException {
		long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_TIMEOUT_MS);
		Server listening = this.server;
		if (listening != null) {
			listening.shutdown();
			// Time for the last messages, and for peers to close their side.
			listening.awaitTermination(CLOSE_TIMEOUT_MS / 4, TimeUnit.MILLISECONDS);
			listening.shutdownNow();
		}
		for (ManagedChannel channel : this.channels.close()) {
			channel.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
		}
		if (listening != null) {
			listening.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
			awaitFreePort(deadline);
		}
	}

	/**
	 * Waits until the port is free. That happens when the selector of the listening
	 * socket runs again, which is before a delayed task.
	 */
	private void awaitFreePort(long deadline) throws InterruptedException {
		for (EventExecutor loop : this.loops) {
			loop.schedule(() -> {
			}, 1, TimeUnit.MILLISECONDS).await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
		}
	}

}
