package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import io.clusterboot.internal.runtime.SplitWatch;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The caches in {@code clusterboot.cache.names}, and their topic. They exist before the
 * topic does, because the beans of the cluster may depend on a cache manager, for example
 * through JPA.
 */
public final class ClusterCaches implements TopicListener<Invalidation> {

	static final String PROPERTY = "clusterboot.cache.names";

	private static final String TOPIC = "clusterboot.caches";

	private final Map<String, SharedCache> caches = new LinkedHashMap<>();

	private final Duration maxStaleness;

	private final StalenessBound bound;

	private final RateLimitedLog log = new RateLimitedLog(Loggers.MESSAGING);

	private final Set<String> changedBeforeConnecting = new HashSet<>();

	private final long createdNanos = System.nanoTime();

	private volatile @Nullable DefaultTopic<Invalidation> topic;

	private volatile boolean subscribed;

	private volatile @Nullable SplitWatch split;

	/** Guarded by the lock of the bound. */
	private long losses;

	public ClusterCaches(Collection<String> names, Duration maxStaleness) {
		this.maxStaleness = maxStaleness;
		this.bound = new StalenessBound(maxStaleness.toNanos(), this::renewTrust, System::nanoTime);
		KeyCodec keys = new KeyCodec();
		for (String name : names) {
			this.caches.put(name, new SharedCache(name, this.bound.cover(name), keys, this::send, this::reserve));
		}
	}

	Set<String> names() {
		return this.caches.keySet();
	}

	@Nullable SharedCache find(String name) {
		return this.caches.get(name);
	}

	@SuppressWarnings("FutureReturnValueIgnored") // until it is ready, reads clear
	void connect(DefaultClusterTopics topics, SplitWatch split) {
		this.split = split;
		split.detectWithin(this.maxStaleness);
		DefaultTopic<Invalidation> topic = topics.toOthers(TOPIC, Invalidation.FORMAT);
		synchronized (this.changedBeforeConnecting) {
			this.topic = topic;
		}
		this.changedBeforeConnecting.forEach((name) -> send(Invalidation.ofAllKeys(name)));
		// The subscription begins after the evictions that earlier loads have missed
		topic.subscribe(this).ready().thenRun(() -> {
			clearAll();
			this.subscribed = true;
		});
		Loggers.MESSAGING.info("Evictions reach all members: caches {}. A value is stale for up to {} ms.", names(),
				this.maxStaleness.toMillis());
	}

	boolean isConnected() {
		return this.topic != null;
	}

	Duration maxStaleness() {
		return this.maxStaleness;
	}

	long currentAsOfNanos() {
		DefaultTopic<Invalidation> topic = this.topic;
		SplitWatch split = this.split;
		if (topic == null || split == null || !this.subscribed) {
			return this.createdNanos;
		}
		long now = System.nanoTime();
		return now - Math.max(now - topic.currentAsOfNanos(), split.outsiderAge().toNanos());
	}

	/** The evictions of a node that was outside the group arrive late, or never. */
	private long renewTrust() {
		long asOf = currentAsOfNanos();
		SplitWatch split = this.split;
		if (split != null && split.losses() != this.losses) {
			this.losses = split.losses();
			this.bound.distrustAll();
		}
		return asOf;
	}

	/** Keeps a node that leaves from claiming that it has sent all its evictions. */
	private Runnable reserve() {
		DefaultTopic<Invalidation> topic = this.topic;
		if (topic != null) {
			try {
				return topic.reserve();
			}
			catch (UndeliveredException ex) {
				// The attempt to send warns of it
				Loggers.MESSAGING.debug("A transaction changes a cache while the node leaves", ex);
			}
		}
		return () -> {
		};
	}

	private void send(Invalidation invalidation) {
		DefaultTopic<Invalidation> topic = this.topic;
		if (topic == null) {
			sendOnceConnected(invalidation);
			return;
		}
		try {
			topic.publish(invalidation);
		}
		catch (UndeliveredException ex) {
			if (ex.reason() == Reason.PAYLOAD_TOO_LARGE && !invalidation.isOfAllKeys()) {
				send(Invalidation.ofAllKeys(invalidation.cache()));
				return;
			}
			// The change has happened, so a failure of the call would mislead its caller
			this.log.log(Level.WARN, "unsent",
					"Eviction does not reach the other members: cache '" + invalidation.cache() + "'. "
							+ ex.getMessage() + ". They may serve the old value until it expires. "
							+ "Finish work that writes before the node leaves, or clear the cache.");
		}
	}

	private void sendOnceConnected(Invalidation invalidation) {
		synchronized (this.changedBeforeConnecting) {
			if (this.topic == null) {
				this.changedBeforeConnecting.add(invalidation.cache());
				return;
			}
		}
		send(invalidation);
	}

	@Override
	public void onMessage(Invalidation invalidation) {
		SharedCache cache = find(invalidation.cache());
		if (cache != null) {
			apply(invalidation.cache(), () -> cache.onInvalidation(invalidation));
		}
	}

	/** A member that has crashed may also have committed without sending. */
	@Override
	public void onGap(TopicGapEvent gap) {
		clearAll();
	}

	private void clearAll() {
		this.bound.distrustAll();
		this.caches.forEach((name, cache) -> apply(name, cache.local()::clearIfDistrusted));
	}

	private void apply(String name, Runnable invalidation) {
		try {
			invalidation.run();
		}
		catch (RuntimeException ex) {
			this.log.log(Level.WARN, "failed", "Cannot apply an eviction of another member: cache '" + name
					+ "'. Its provider has thrown an exception. The next read clears the cache.", ex);
		}
	}

}
