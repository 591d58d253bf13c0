package io.clusterboot.internal.bucket4j;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Answer;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol.Served;
import io.clusterboot.internal.bucket4j.protocol.BucketRules;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.messaging.InternalHandlers;
import io.clusterboot.internal.publishing.OncePerState;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The buckets of an application. Each thread calls the {@link BucketProtocol} itself,
 * under one lock, under which nothing blocks. Without a cluster, all buckets are local.
 * Keys often name users, so they appear in no log line and no exception.
 */
public final class Buckets implements AutoCloseable {

	/** The size of a message that holds each frame. */
	public static final int MIN_PAYLOAD_BYTES = 256 * 1024;

	private static final int MAX_KEY_LENGTH = 255;

	public static final int MAX_COMMAND_BYTES = 32 * 1024;

	/** Ends what the protocol has abandoned, and outlasts the queue of a busy host. */
	private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

	private final Notices notices;

	private final Executor executor;

	private final Timer timer;

	private final Alarm alarm;

	private final Map<Served, Long> served = new EnumMap<>(Served.class);

	private final CompletableFuture<@Nullable Void> admitted = new CompletableFuture<>();

	private final CompletableFuture<Void> left = new CompletableFuture<>();

	private final Queue<Runnable> completions = new ConcurrentLinkedQueue<>();

	private final Queue<Runnable> frames = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean sending = new AtomicBoolean();

	private final BucketProtocol protocol;

	private volatile @Nullable Membership membership;

	public Buckets(String application, long maxBytes, BucketRules rules, NodeServices node, Executor executor) {
		this.executor = executor;
		this.notices = node.notices();
		this.timer = node.newTimer();
		this.alarm = new Alarm(this.timer, () -> input(BucketProtocol::onTick));
		this.protocol = new BucketProtocol(application, maxBytes, rules, new Output());
	}

	/** Shares the buckets with the members that have the same application. */
	public void share(Cluster cluster, Messenger messenger) {
		ClusterRuntime.of(cluster).ifPresent((node) -> {
			node.putInitialMetadata(this.protocol.flag());
			input((protocol) -> protocol.stretchTimeouts(node.timing()::configured));
		});
		this.membership = new Membership(cluster, messenger);
		messenger.handle(
				HandlerRegistration.of(InternalHandlers.BUCKETS, this::onRequest, byte[].class).runningOnEventLoop());
		onState(cluster.state());
		NodeServices.observe(cluster, new OncePerState(this::onState));
	}

	private void onState(ClusterState state) {
		input((protocol) -> {
			if (!this.timer.isClosed()) {
				protocol.onState(state);
			}
		});
		if (state.selfMember().filter((self) -> self.status() != MemberStatus.JOINING).isPresent()) {
			this.admitted.complete(null);
		}
	}

	/** Waits up to 5 s for the join, before which this node grants each limit itself. */
	public void awaitAdmission() {
		this.admitted.completeOnTimeout(null, (this.membership != null) ? 5 : 0, TimeUnit.SECONDS).join();
	}

	/**
	 * Completes after the join, on a thread that must not run code of the application.
	 */
	public CompletableFuture<?> admission() {
		return this.admitted;
	}

	public Notices notices() {
		return this.notices;
	}

	/** A thread that wakes another one under the lock would make all wait for it. */
	private void input(Consumer<BucketProtocol> input) {
		synchronized (this) {
			input.accept(this.protocol);
			setAlarm();
		}
		runAll(this.completions);
		// one thread sends at a time, so that frames keep their order
		while (!this.frames.isEmpty() && this.sending.compareAndSet(false, true)) {
			try {
				runAll(this.frames);
			}
			finally {
				this.sending.set(false);
			}
		}
	}

	private void setAlarm() {
		this.protocol.nextTickMs().ifPresent((delay) -> this.alarm.setFor(Timer.now() + delay));
	}

	private static void runAll(Queue<Runnable> tasks) {
		for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
			task.run();
		}
	}

	private byte[] onRequest(IncomingMessage message) {
		BucketFrame request = BucketFrameCodec.decode((byte[]) message.payload());
		Answer answer;
		synchronized (this) {
			answer = this.protocol.onRequest(request);
			setAlarm();
		}
		return BucketFrameCodec.encode(answer);
	}

	/**
	 * Runs a command on a bucket.
	 * @return its result, on a thread that must not run code of the application
	 */
	public CompletableFuture<byte[]> run(String key, byte[] command) {
		if (command.length > MAX_COMMAND_BYTES) {
			throw new IllegalArgumentException("A command of a rate limit may have up to " + MAX_COMMAND_BYTES
					+ " bytes, but has " + command.length + ". Use fewer limits for one bucket");
		}
		CompletableFuture<byte[]> result = new CompletableFuture<>();
		String name = shorten(key);
		input((protocol) -> protocol.run(name, command,
				(answer) -> this.completions.add(() -> complete(result, answer))));
		return result;
	}

	public CompletableFuture<byte[]> remove(String key) {
		CompletableFuture<byte[]> result = new CompletableFuture<>();
		String name = shorten(key);
		input((protocol) -> protocol.remove(name, (answer) -> this.completions.add(() -> complete(result, answer))));
		return result;
	}

	/** A longer key, such as a bearer token, counts as its hash. */
	private static String shorten(String key) {
		if (key.length() <= MAX_KEY_LENGTH) {
			return key;
		}
		try {
			byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
			return "#" + HexFormat.of().formatHex(hash);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static boolean complete(CompletableFuture<byte[]> result, Answer answer) {
		return switch (answer.status()) {
			case DONE, DECLINED -> result.complete(answer.result());
			case FULL -> result.completeExceptionally(new UndeliveredException(Reason.QUEUE_FULL,
					"the owner of a rate limit has no room for a new key (clusterboot.bucket4j.max-size)", false));
			case BUSY -> result.completeExceptionally(new UndeliveredException(Reason.QUEUE_FULL,
					BucketProtocol.MAX_WAITING + " commands of rate limits already wait for other members", false));
			case FAILED -> result.completeExceptionally(new IllegalStateException(
					"A command of a rate limit failed: " + new String(answer.result(), StandardCharsets.UTF_8)));
		};
	}

	/** Hands the buckets over; completes when this node can leave. */
	public CompletableFuture<Void> leave() {
		input(BucketProtocol::leave);
		return this.left;
	}

	/** Forgets the buckets of this node, between two tests. */
	public void clear() {
		input(BucketProtocol::clear);
	}

	public synchronized long commands(Served by) {
		return this.served.getOrDefault(by, 0L);
	}

	public synchronized int count() {
		return this.protocol.buckets();
	}

	public synchronized long bytes() {
		return this.protocol.bytes();
	}

	/** Without ticks, no command may wait for another host. */
	@Override
	public void close() {
		this.timer.close();
		Membership membership = this.membership;
		if (membership != null) {
			ClusterState last = membership.cluster().state();
			input((protocol) -> protocol
				.onState(ClusterState.outside(last.name(), last.self(), last.view(), last.blockedBy())));
		}
		this.left.complete(null);
	}

	private record Membership(Cluster cluster, Messenger messenger) {
	}

	private final class Output implements BucketProtocol.Output {

		private Membership membership() {
			return Objects.requireNonNull(Buckets.this.membership);
		}

		@Override
		public void send(NodeId to, BucketFrame frame) {
			Buckets.this.frames.add(() -> ask(to, frame));
		}

		/** A request that fails counts as silence. */
		private void ask(NodeId to, BucketFrame frame) {
			Future<?> unused = membership().messenger()
				.<byte[]>ask(to, InternalHandlers.BUCKETS, BucketFrameCodec.encode(frame), Map.of(), byte[].class,
						ASK_TIMEOUT)
				.thenAccept((bytes) -> {
					Answer answer = (Answer) BucketFrameCodec.decode(Objects.requireNonNull(bytes));
					input((protocol) -> protocol.onAnswer(to, answer));
				})
				.exceptionally((failure) -> {
					Throwable cause = failure.getCause();
					if (cause instanceof UndeliveredException) {
						Loggers.MESSAGING.debug("A request of the rate limits has not reached {}", to, cause);
					}
					else {
						Buckets.this.notices.warn("messaging.rate-limit-failed",
								"A request of the rate limits has failed: " + to.address() + ": " + cause
										+ ". Compare the versions of Bucket4j and Cluster Boot on both members. "
										+ "If they are the same, report this as a bug");
					}
					return null;
				});
		}

		@Override
		public void announce(Map<String, String> metadata) {
			Buckets.this.timer.execute(() -> {
				Future<?> unused = membership().cluster().putMetadata(metadata).exceptionally((failure) -> {
					Loggers.MESSAGING.debug("The flag of the rate limits was not announced", failure);
					return null;
				});
			});
		}

		@Override
		public void onServed(Served by) {
			Buckets.this.served.merge(by, 1L, Long::sum);
		}

		@Override
		public void onSilent(NodeId host) {
			Buckets.this.notices.log(Level.INFO, "messaging.rate-limit-unanswered",
					"A member does not answer for its rate limits: " + host.address()
							+ ". Until it does, other members serve its keys, and may admit each limit once more. "
							+ "If this repeats, look for pauses of 250 ms or more in that process");
		}

		@Override
		public void onFull() {
			Buckets.this.notices.warn("messaging.rate-limits-full",
					"The memory for rate limits is full: " + Buckets.this.protocol.buckets()
							+ " buckets. A new key displaces a bucket that is no emptier, or else is denied. "
							+ "Raise clusterboot.bucket4j.max-size, or use fewer keys");
		}

		@Override
		public void onLeft(boolean handedOver) {
			if (!handedOver) {
				Buckets.this.notices.warn("messaging.rate-limits-lost",
						"Could not hand over all rate limits: their buckets are full again. "
								+ "The hand-over ends after 5 s, or with the membership. Check the other members, and prefer the command drain to leave");
			}
			// the next stage of the shutdown must run neither under the lock nor on the
			// timer
			Buckets.this.timer.after(0, Buckets.this.executor, () -> Buckets.this.left.complete(null));
		}

	}

}
