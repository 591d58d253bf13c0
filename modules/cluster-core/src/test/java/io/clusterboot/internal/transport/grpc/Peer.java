package io.clusterboot.internal.transport.grpc;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.clusterboot.ClusterId;
import io.clusterboot.GroupSettings;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.testsupport.Patience;
import io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A transport under test, and all inputs that it has passed on.
 */
final class Peer implements AutoCloseable {

	private static final AtomicLong INCARNATIONS = new AtomicLong();

	final GrpcTransport transport;

	final NodeId id;

	private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();

	private long lastNumber;

	private Peer(@Nullable TlsMaterial tls, Consumer<NettyServerBuilder> customizer, NodeAddress address) {
		this.transport = new GrpcTransport(tls, customizer, (builder) -> {
		});
		NodeAddress bound;
		try {
			bound = this.transport.bind(address, address.host(), address.port(), this.inputs::add);
		}
		catch (RuntimeException ex) {
			this.transport.close();
			throw ex;
		}
		this.id = new NodeId(bound, INCARNATIONS.incrementAndGet());
	}

	static Peer plain() {
		return at(new NodeAddress("127.0.0.1", 0));
	}

	static Peer at(NodeAddress address) {
		return new Peer(null, (builder) -> {
		}, address);
	}

	static Peer secure(TlsMaterial tls) {
		return new Peer(tls, (builder) -> {
		}, new NodeAddress("127.0.0.1", 0));
	}

	NodeAddress address() {
		return this.id.address();
	}

	long dial(NodeAddress address) {
		this.lastNumber++;
		this.transport.perform(new Output.Dial(this.lastNumber, address));
		return this.lastNumber;
	}

	long greet(Peer other) {
		long link = dial(other.address());
		send(link, hello(other.id));
		return link;
	}

	Frame.Hello hello(NodeId target) {
		return new Frame.Hello(greeting(), new ClusterId(1, 2), target);
	}

	Greeting greeting() {
		return new Greeting("test", 1, 1, this.id);
	}

	Request.Join join(String... roles) {
		SortedSet<String> sorted = new TreeSet<>(List.of(roles));
		return new Request.Join(greeting(), new ClusterId(1, 2), this.id, sorted, "1.0", Map.of("zone", "a"),
				new GroupSettings(10, QuorumMode.SEEDS, List.of(this.id.address())));
	}

	long call(NodeAddress address, Request request, long timeoutMillis) {
		this.lastNumber++;
		this.transport.perform(new Output.Call(this.lastNumber, address, request, timeoutMillis));
		return this.lastNumber;
	}

	void send(long link, Frame frame) {
		this.transport.perform(new Output.Send(link, frame));
	}

	/** Receives a Hello and accepts the link. */
	long accept() {
		Input.FrameReceived hello = next(Input.FrameReceived.class);
		send(hello.link(), new Frame.Accepted(this.id));
		this.transport.handled(hello.link());
		return hello.link();
	}

	<T extends Input> T next(Class<T> type) {
		return next(type, (input) -> true);
	}

	/** Waits for an input and drops all inputs before it. */
	<T extends Input> T next(Class<T> type, Predicate<T> condition) {
		long deadline = System.nanoTime() + Patience.or(Duration.ofSeconds(30)).toNanos();
		try {
			while (true) {
				Input input = this.inputs.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
				if (input == null) {
					throw new AssertionError("No " + type.getSimpleName() + " in time");
				}
				if (type.isInstance(input) && condition.test(type.cast(input))) {
					return type.cast(input);
				}
			}
		}
		catch (InterruptedException ex) {
			throw new AssertionError(ex);
		}
	}

	/**
	 * The inputs that are not read yet, except for reports of a delayed network thread.
	 */
	List<Input> unreadInputs() {
		return this.inputs.stream().filter((input) -> !(input instanceof Input.NetworkDelayed)).toList();
	}

	@Override
	public void close() {
		this.transport.close();
	}

}
