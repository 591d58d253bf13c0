package io.clusterboot.internal.sharing;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * A small value that each member can show to all others. A member repeats its value for
 * as long as it has one, and the others forget a value that is no longer repeated. So a
 * lost message and a new member need no further rule, and a member without a value sends
 * nothing. Safety must not rest on it. Thread-safe.
 *
 * @param <T> {@link String}, {@code byte[]} or a message of protobuf
 */
public final class SharedState<T> implements AutoCloseable {

	private final Map<NodeId, Received<T>> values = new ConcurrentHashMap<>();

	private final Cluster cluster;

	private final Messenger messenger;

	private final Timer timer;

	private final Alarm repetition;

	private final String handler;

	private final Pace pace;

	private final Runnable registration;

	private volatile Supplier<@Nullable T> own = () -> null;

	private volatile BiConsumer<NodeId, T> listener = (member, value) -> {
	};

	/**
	 * Begins to receive the values of the others.
	 * @param timer sends the value of this member; its owner closes it
	 * @param name the name of the state, which is part of the wire
	 */
	public SharedState(Cluster cluster, Messenger messenger, Timer timer, String name, Class<T> type, Pace pace) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.timer = timer;
		this.repetition = new Alarm(timer, this::repeat);
		// a message for a handler with this prefix never makes its sender wait
		this.handler = "clusterboot." + name;
		this.pace = pace;
		this.registration = messenger.handle(HandlerRegistration.of(this.handler, (message) -> {
			receive(message.sender(), type.cast(message.payload()));
			return "";
		}, type).runningOnEventLoop());
	}

	/**
	 * Sends the value of this member at once, and repeats it until it is null.
	 * @param value is asked on the timer before each repetition
	 */
	public void show(Supplier<@Nullable T> value) {
		this.own = value;
		this.repetition.setForNow();
	}

	/** Sends a value once, such as one that withdraws another before it expires. */
	public void sendOnce(T value) {
		this.timer.execute(() -> send(value));
	}

	/** Returns the present value of a member, which may be this one; null without one. */
	public @Nullable T valueOf(NodeId member) {
		Received<T> received = this.values.get(member);
		return (received != null && Timer.now() < received.expiry()) ? received.value() : null;
	}

	/** Sets what is notified of each value. It runs on an event loop or on the timer. */
	public void onValue(BiConsumer<NodeId, T> listener) {
		this.listener = listener;
	}

	private void receive(NodeId member, T value) {
		long now = Timer.now();
		this.values.values().removeIf((received) -> now >= received.expiry());
		this.values.put(member, new Received<>(value, now + this.pace.validityMs()));
		this.listener.accept(member, value);
	}

	private void repeat() {
		T value = this.own.get();
		if (value != null) {
			send(value);
			this.repetition.setFor(Timer.now() + this.pace.pauseMs(this.cluster.state().members().size()));
		}
	}

	/**
	 * Sends the value as an ask, because a member without the feature would log a one-way
	 * message as a dead letter.
	 */
	private void send(T value) {
		ClusterState state = this.cluster.state();
		for (Member member : state.members()) {
			if (member.id().equals(state.self())) {
				receive(member.id(), value);
			}
			else if (member.reachable()) {
				Future<?> unused = this.messenger
					.ask(member.id(), this.handler, value, Map.of(), String.class,
							Duration.ofMillis(this.pace.timeoutMs()))
					.exceptionally(this::onUnsent);
			}
		}
	}

	private String onUnsent(Throwable failure) {
		boolean lasting = failure instanceof UndeliveredException undelivered
				&& undelivered.reason() == UndeliveredException.Reason.PAYLOAD_TOO_LARGE;
		NodeServices.of(this.cluster)
			.notices()
			.log(lasting ? Level.WARN : Level.DEBUG, "membership.state-unsent", this.handler,
					"Another member does not show the " + this.handler.substring(this.handler.indexOf('.') + 1)
							+ " of this member: " + failure.getMessage()
							+ (lasting
									? ". Only the display is affected, and the endpoint of this member has the data. "
											+ "For this report, that property needs at least 32 KB"
									: ""),
					null);
		return "";
	}

	@Override
	public void close() {
		this.own = () -> null;
		this.registration.run();
	}

	/**
	 * How often a value is repeated. A larger cluster repeats it less often.
	 *
	 * @param periodMs the pause in a cluster of up to nine members, and what each ten
	 * members add to it
	 * @param longestMs the longest pause
	 * @param timeoutMs the time after which a value that still waits to be sent is
	 * dropped
	 */
	public record Pace(long periodMs, long longestMs, long timeoutMs) {

		/** Each 1 to 4 s. A value expires after 10 s. */
		public static final Pace USUAL = new Pace(1000, 4000, 2000);

		long pauseMs(int members) {
			return Math.min(this.longestMs, this.periodMs * (1 + members / 10));
		}

		/** Two repetitions are sent within this time. */
		long validityMs() {
			return this.longestMs * 5 / 2;
		}

	}

	private record Received<T>(T value, long expiry) {
	}

}
