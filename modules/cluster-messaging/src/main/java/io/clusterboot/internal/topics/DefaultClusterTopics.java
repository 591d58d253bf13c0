package io.clusterboot.internal.topics;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.topics.protocol.TopicLimits;
import io.clusterboot.internal.topics.protocol.TopicProtocol;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ClusterTopics} of a node. Until the first topic is opened, it has no thread
 * and no handler, and other members send it nothing.
 */
public final class DefaultClusterTopics implements ClusterTopics, AutoCloseable {

	private static final String RESERVED_PREFIX = "clusterboot.";

	private final Map<String, Typed> typed = new ConcurrentHashMap<>();

	private final Map<String, DefaultTopic<?>> topics = new TreeMap<>();

	private final List<Consumer<DefaultTopic<?>>> listeners = new ArrayList<>();

	private final Supplier<TopicRuntime> starter;

	private final Codecs codecs;

	private final Executor executor;

	private final Supplier<@Nullable TopicObserver> observer;

	private @Nullable TopicRuntime runtime;

	private boolean finishing;

	/**
	 * Creates the topics of a node.
	 * @param maxPayloadBytes the size of the largest payload of the messenger
	 * @param executor runs the listeners, many in parallel
	 * @param mayWait whether the current thread may wait for slow subscribers
	 * @param observer asked for the observer when a topic is opened
	 */
	public DefaultClusterTopics(Cluster cluster, Messenger messenger, Codecs codecs, int maxPayloadBytes,
			Executor executor, BooleanSupplier mayWait, Supplier<@Nullable TopicObserver> observer) {
		this.starter = () -> new TopicRuntime(cluster, messenger, maxPayloadBytes, executor, mayWait);
		this.codecs = codecs;
		this.executor = executor;
		this.observer = observer;
	}

	/**
	 * Lets a node that has no means to publish join with that fact, so that its crash
	 * causes no gap.
	 */
	public static void declareUnused(Cluster cluster) {
		ClusterRuntime.of(cluster)
			.filter((node) -> !node.initialMetadata().containsKey(TopicProtocol.FLAG))
			.ifPresent((node) -> node.putInitialMetadata(TopicProtocol.UNUSED));
	}

	public static boolean isUsedBy(Member member) {
		return TopicProtocol.usesTopics(member);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> Topic<T> topic(String name, Class<T> type) {
		Typed known = this.typed.get(name);
		if (known == null) {
			known = openTyped(name, type, this.observer.get());
		}
		if (!known.type().equals(type)) {
			throw new IllegalArgumentException("Topic '" + name + "' has the type " + known.type().getName()
					+ " on this member, so it cannot have the type " + type.getName());
		}
		return (Topic<T>) known.topic();
	}

	private synchronized Typed openTyped(String name, Class<?> type, @Nullable TopicObserver present) {
		if (!this.typed.containsKey(name)) {
			if (name.startsWith(RESERVED_PREFIX)) {
				throw new IllegalArgumentException("Names of topics that begin with 'clusterboot.' are reserved");
			}
			if (this.typed.size() >= TopicLimits.TOPICS) {
				throw new IllegalStateException("This member has " + TopicLimits.TOPICS
						+ " topics, which is the limit. Use one topic for many keys, and put the key into the message");
			}
			this.typed.put(name, new Typed(type, open(name, formatOf(List.of(type)), true, present)));
		}
		return Objects.requireNonNull(this.typed.get(name));
	}

	/**
	 * Opens a topic of the library, whose listeners receive only the messages of other
	 * members. It carries what the application publishes, so it is observed.
	 */
	public <T> DefaultTopic<T> toOthers(String name, TopicFormat<T> format) {
		return open(name, format, false, this.observer.get());
	}

	/** Like {@link #toOthers}, for the library's own traffic, which is not observed. */
	public <T> DefaultTopic<T> internal(String name, TopicFormat<T> format) {
		return open(name, format, false, null);
	}

	private synchronized <T> DefaultTopic<T> open(String name, TopicFormat<T> format, boolean own,
			@Nullable TopicObserver present) {
		if (name.isBlank() || name.length() > TopicLimits.NAME_LENGTH || !Limits.isPrintable(name)
				|| !StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
			throw new IllegalArgumentException("The name of a topic must have between 1 and " + TopicLimits.NAME_LENGTH
					+ " characters, and no control characters");
		}
		if (this.topics.containsKey(name)) {
			throw new IllegalArgumentException("Topic '" + name + "' is open already");
		}
		DefaultTopic<T> opened = new DefaultTopic<>(name, format, own, runtime(), present, this.executor);
		this.topics.put(name, opened);
		this.listeners.forEach((listener) -> listener.accept(opened));
		return opened;
	}

	TopicRuntime runtime() {
		TopicRuntime present = this.runtime;
		if (present == null) {
			present = this.starter.get();
			this.runtime = present;
			if (this.finishing) {
				// it has published nothing, and must not begin
				present.close();
			}
		}
		return present;
	}

	/**
	 * Returns the format in which the codecs of this node encode some types.
	 * @throws IllegalArgumentException if one has no codec, or two have the same name
	 */
	public TopicFormat<Object> formatOf(Collection<? extends Type> types) {
		return new CodecFormat<>(this.codecs, types);
	}

	/** Completes when the present subscriptions are ready, or have failed or ended. */
	public CompletableFuture<Void> ready() {
		return CompletableFuture.allOf(opened().stream()
			.flatMap((topic) -> topic.readiness().stream())
			.map((ready) -> ready.handle((done, failure) -> null))
			.toArray(CompletableFuture[]::new));
	}

	/**
	 * Notes that the application no longer waits for {@link #ready}. A topic of the
	 * library misses what is published until it is ready, and then reports a gap.
	 */
	public void reportLateReadiness() {
		opened().forEach(DefaultTopic::reportLateReadiness);
	}

	/** Returns the figures of all topics, sorted by name. */
	public List<TopicStatistics> statistics() {
		return opened().stream().map(DefaultTopic::statistics).toList();
	}

	private synchronized List<DefaultTopic<?>> opened() {
		return List.copyOf(this.topics.values());
	}

	/** Passes each topic to a listener, including those that are open already. */
	public synchronized void onOpened(Consumer<DefaultTopic<?>> listener) {
		this.listeners.add(listener);
		this.topics.values().forEach(listener);
	}

	/**
	 * Publishes nothing further, and sends the remaining messages.
	 * @return completes when the subscribers have them, or after 5 s
	 */
	public synchronized CompletableFuture<Void> finish() {
		this.finishing = true;
		return (this.runtime != null) ? this.runtime.finish() : CompletableFuture.completedFuture(null);
	}

	@Override
	public void close() {
		TopicRuntime present;
		synchronized (this) {
			this.finishing = true;
			present = this.runtime;
		}
		// it completes futures of the application
		if (present != null) {
			present.close();
		}
	}

	private record Typed(Class<?> type, DefaultTopic<?> topic) {
	}

}
