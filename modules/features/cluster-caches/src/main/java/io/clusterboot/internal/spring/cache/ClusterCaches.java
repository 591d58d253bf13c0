package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.Member;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.splits.LateWrites;
import io.clusterboot.internal.splits.SplitWatch;
import io.clusterboot.internal.spring.cache.CacheMessage.Invalidation;
import io.clusterboot.internal.spring.report.ReplicaWatch;
import io.clusterboot.internal.spring.transactions.OpenTransactions;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The caches in {@code clusterboot.cache.names}, the regions, and their topic. They exist
 * before the topic does, because the beans of the cluster may depend on a cache manager,
 * for example through JPA.
 */
public final class ClusterCaches implements TopicListener<CacheMessage>, SharedCache.Others, StalenessBound.Times {

	static final String PROPERTY = "clusterboot.cache.names";

	static final String MAX_AGE_PROPERTY = "clusterboot.cache.max-age";

	static final String MAX_STALENESS_PROPERTY = "clusterboot.cache.max-staleness";

	private static final String TOPIC = "clusterboot.caches";

	private static final long WARM_UP_WAIT_S = 10;

	/** For how long after a read the topic proves each second that nothing is missing. */
	private static final Duration EAGER_AFTER_READ = Duration.ofSeconds(30);

	/** A shorter bound has no room for the slower proofs of an idle topic. */
	private static final Duration SHORTEST_RESTING_BOUND = Duration.ofSeconds(10);

	private static final Duration ALWAYS = ChronoUnit.CENTURIES.getDuration();

	private final CacheNames names;

	private final Map<Assumption, List<String>> assumptions;

	private final Map<String, SharedCache> caches = new ConcurrentHashMap<>();

	/** The caches whose data can change without an eviction. */
	private final Set<String> distrusted = ConcurrentHashMap.newKeySet();

	private final KeyCodec keys = new KeyCodec();

	private final Duration maxStaleness;

	private final Duration maxAge;

	private final OpenTransactions openTransactions = new OpenTransactions();

	private final StalenessBound bound;

	/** The caches exist before the node does. */
	private final Notices notices = new Notices();

	private final Set<String> changedBeforeConnecting = new HashSet<>();

	private final long createdNanos = System.nanoTime();

	private volatile @Nullable DefaultTopic<CacheMessage> topic;

	/** A stored future could complete after the one for which the start has waited. */
	private volatile Supplier<CompletableFuture<Void>> ready = CompletableFuture::new;

	private volatile boolean subscribed;

	private volatile @Nullable Cluster cluster;

	private volatile @Nullable SplitWatch split;

	private volatile @Nullable UnlistedOnMembers members;

	private volatile Optional<LateWrites> lateWrites = Optional.empty();

	/** Guarded by the lock of the bound. */
	private long losses;

	private volatile @Nullable Thread warmingUp;

	private boolean waitedForWarmUp;

	private volatile boolean aclCacheObserved;

	/** Guarded by the lock of the bound. */
	private DeclaredKeys declared = DeclaredKeys.NONE;

	public ClusterCaches(Collection<String> names, Duration maxStaleness, Duration maxAge) {
		this(names, maxStaleness, maxAge, Map.of());
	}

	/** Takes the names or patterns of the caches for which each assumption holds. */
	public ClusterCaches(Collection<String> names, Duration maxStaleness, Duration maxAge,
			Map<Assumption, List<String>> assumptions) {
		this.assumptions = assumptions;
		this.names = new CacheNames(names, this.notices);
		assumptions.values().forEach((entries) -> entries.forEach(this.names::checkAssumed));
		this.maxStaleness = maxStaleness;
		this.maxAge = maxAge;
		this.bound = new StalenessBound(maxStaleness, maxAge, this);
	}

	CacheNames names() {
		return this.names;
	}

	public boolean hasNames() {
		return !this.names.entries().isEmpty();
	}

	public boolean isListed(String name) {
		return this.names.match(name);
	}

	boolean isShared(String name) {
		return this.caches.containsKey(name) || isListed(name);
	}

	/** Returns the cache of a name, or null if this member does not share it. */
	@Nullable SharedCache find(String name) {
		SharedCache cache = this.caches.get(name);
		return (cache == null && isListed(name)) ? share(name) : cache;
	}

	/** Delays a warm-up until the node has joined, because it clears its caches then. */
	void beforeUse() {
		if (!this.subscribed && Thread.currentThread() == this.warmingUp && !this.waitedForWarmUp) {
			this.waitedForWarmUp = true;
			this.ready.get()
				.handle((done, failure) -> null)
				.completeOnTimeout(null, WARM_UP_WAIT_S, TimeUnit.SECONDS)
				.join();
			onceReady();
		}
	}

	private SharedCache share(String name) {
		this.bound.locked(() -> this.caches.computeIfAbsent(name, (key) -> {
			SharedCache cache = new SharedCache(name, this.bound.cover(this.notices), this.keys, this);
			this.declared.applyTo(name, cache.keys());
			return cache;
		}));
		return Objects.requireNonNull(this.caches.get(name));
	}

	/** Takes what holds for the present caches, and for later ones. */
	void declare(DeclaredKeys declared) {
		this.bound.locked(() -> {
			this.declared = declared;
			this.caches.forEach((name, cache) -> declared.applyTo(name, cache.keys()));
		});
	}

	/**
	 * Adds a region, whether or not its name is listed.
	 */
	public SharedRegion region(String name, SharedRegion.Storage storage) {
		SharedCache cache = share(name);
		cache.local().addRegion(storage);
		return new SharedRegion(cache);
	}

	/** Returns the sorted names of some caches. */
	List<String> namesOf(Predicate<SharedCache> filter) {
		return this.caches.entrySet()
			.stream()
			.filter((cache) -> filter.test(cache.getValue()))
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

	/** Notes that the application asks for a local cache that is not listed. */
	void onUnlisted(String name) {
		this.names.onUnlisted(name,
				(entry) -> namesOf(SharedCache::isUsed).stream().anyMatch((used) -> CacheNames.matches(entry, used)));
	}

	/** Notes that a manager has created a cache of a listed name. */
	void onCovered(String name) {
		if (isConnected()) {
			this.notices.log(Level.INFO, "messaging.cache-covered",
					"Evictions reach all members: cache '" + Printable.of(name) + "'.");
		}
	}

	void onAclCacheObserved() {
		this.aclCacheObserved = true;
	}

	@Override
	public OpenTransactions openTransactions() {
		return this.openTransactions;
	}

	@Override
	public void onAcl(String cache) {
		if (!this.aclCacheObserved) {
			distrustAlways(cache, "Its AclCache is no bean, and skips the eviction of an ACL that a member lacks. "
					+ "Declare the SpringCacheBasedAclCache as a bean");
		}
	}

	/** Keeps the bound of a cache without evictions, by a clearing in each bound. */
	void distrustAlways(String cache, String reason) {
		if (this.distrusted.add(cache)) {
			this.notices.warnOnce("messaging.cache-distrusted", cache, "Cache is cleared every "
					+ this.maxStaleness.toMillis() + " ms: '" + Printable.of(cache) + "'. " + reason + ".");
		}
	}

	/** Queries and other caches load their values from a region. */
	private void distrust(String name) {
		CoveredCache cache = Objects.requireNonNull(this.caches.get(name)).local();
		if (cache.hasRegions()) {
			this.bound.distrustAll();
		}
		else {
			cache.distrust();
		}
	}

	/** Returns the failure for a listed region that cannot be covered. */
	public InvalidSettingException refusal(String name, String reason) {
		return this.names.refusal(name, reason);
	}

	@Override
	public boolean assumes(Assumption assumption, String cache) {
		return this.assumptions.getOrDefault(assumption, List.of())
			.stream()
			.anyMatch((entry) -> CacheNames.matches(entry, cache));
	}

	@Override
	public boolean versionsDiffer() {
		Cluster cluster = this.cluster;
		ClusterState state = (cluster != null) ? cluster.state() : null;
		Member self = (state != null) ? state.selfMember().orElse(null) : null;
		return state != null && self != null
				&& state.members()
					.stream()
					.anyMatch((other) -> !other.appVersion().equals(self.appVersion())
							&& Objects.equals(other.metadata().get(ReplicaWatch.APPLICATION_KEY),
									self.metadata().get(ReplicaWatch.APPLICATION_KEY)));
	}

	@SuppressWarnings("FutureReturnValueIgnored") // until it is ready, reads clear
	void connect(DefaultClusterTopics topics, Cluster cluster, @Nullable Messenger messenger) {
		SplitWatch split = ClusterRuntime.of(cluster)
			.map(ClusterRuntime::splits)
			.orElseGet(() -> new SplitWatch(List.of(), cluster::state, () -> 0));
		this.cluster = cluster;
		this.split = split;
		this.members = (messenger != null) ? new UnlistedOnMembers(cluster, messenger, this::distrust) : null;
		this.lateWrites = ClusterRuntime.of(cluster).map(ClusterRuntime::lateWrites);
		this.lateWrites.ifPresent((writes) -> writes.onFirstNotice(this::clearAll));
		split.detectWithin(this.maxStaleness);
		DefaultTopic<CacheMessage> topic = topics.internal(TOPIC, CacheMessage.FORMAT);
		synchronized (this.changedBeforeConnecting) {
			this.topic = topic;
		}
		this.changedBeforeConnecting.forEach((name) -> send(Invalidation.ofAllKeys(name)));
		if (this.maxStaleness.compareTo(SHORTEST_RESTING_BOUND) < 0) {
			topic.stayEager(ALWAYS);
		}
		this.ready = topic.subscribe(this)::ready;
		this.ready.get().thenRun(this::onceReady);
		List<String> covered = namesOf((cache) -> cache.local().hasTargets());
		if (!covered.isEmpty()) {
			Loggers.MESSAGING.info(
					"Evictions reach all members: caches {}. A value is stale for up to {} ms, and lives for up to {} s.",
					covered, this.maxStaleness.toMillis(), this.maxAge.toSeconds());
		}
	}

	/**
	 * Clears the caches once, because the subscription begins after the evictions that
	 * earlier loads have missed. The start calls it too, as it may learn of the readiness
	 * first, and must not fill the caches before they are cleared.
	 */
	void onceReady() {
		this.bound.locked(this::distrustOnce);
		applyDue();
	}

	private void distrustOnce() {
		SplitWatch split = this.split;
		CompletableFuture<Void> ready = this.ready.get();
		if (!this.subscribed && split != null && ready.isDone() && !ready.isCompletedExceptionally()) {
			// This clearing is also that for the nodes that were outside until now
			split.outsiderAge();
			this.losses = split.losses();
			this.bound.distrustAll();
			this.caches.values().forEach((cache) -> cache.local().forgetChangesByOthers());
			this.subscribed = true;
		}
	}

	boolean isConnected() {
		return this.topic != null;
	}

	Duration maxStaleness() {
		return this.maxStaleness;
	}

	@Override
	public boolean canRace() {
		Cluster cluster = this.cluster;
		return cluster != null && cluster.state().members().size() > 1 && Thread.currentThread() != this.warmingUp;
	}

	/** Sets the thread that fills the caches at the start, and may clear them first. */
	void setWarmingUp(@Nullable Thread thread) {
		this.warmingUp = thread;
	}

	@Override
	public long nowNanos() {
		return System.nanoTime();
	}

	@Override
	public long receivedAsOfNanos() {
		DefaultTopic<CacheMessage> topic = this.topic;
		return (topic != null && this.subscribed) ? topic.currentAsOfNanos() : this.createdNanos;
	}

	long currentAsOfNanos() {
		SplitWatch split = this.split;
		if (split == null || !this.subscribed) {
			return this.createdNanos;
		}
		long now = System.nanoTime();
		long received = receivedAsOfNanos();
		Duration outside = split.outsiderAge(() -> Duration.ofNanos(System.nanoTime() - received),
				DefaultClusterTopics::isUsedBy);
		return now - Math.max(now - received, outside.toNanos());
	}

	/** The evictions of a node that was outside the group arrive late, or never. */
	@Override
	public long renewTrust() {
		long asOf = currentAsOfNanos();
		SplitWatch split = this.split;
		if (split != null && split.losses() != this.losses) {
			this.losses = split.losses();
			this.bound.distrustAll();
		}
		DefaultTopic<CacheMessage> topic = this.topic;
		if (topic != null) {
			topic.stayEager(EAGER_AFTER_READ);
		}
		UnlistedOnMembers members = this.members;
		if (members != null && this.subscribed) {
			members.renew(namesOf(SharedCache::isUsed));
		}
		this.distrusted.forEach(this::distrust);
		return asOf;
	}

	/** Keeps a node that leaves from claiming that it has sent all its evictions. */
	@Override
	public Runnable reserve() {
		DefaultTopic<CacheMessage> topic = this.topic;
		if (topic != null) {
			try {
				return topic.reserve();
			}
			catch (UndeliveredException ex) {
				// The attempt to send warns of it
				Loggers.MESSAGING.debug("A transaction changes a cache while the member leaves", ex);
				this.lateWrites.ifPresent(LateWrites::report);
			}
		}
		return () -> {
		};
	}

	@Override
	public void send(CacheMessage message) {
		DefaultTopic<CacheMessage> topic = this.topic;
		if (topic == null) {
			sendOnceConnected(message);
			return;
		}
		try {
			topic.publish(message);
			this.lateWrites.ifPresent(LateWrites::reportIfRemoved);
		}
		catch (UndeliveredException ex) {
			if (ex.reason() == Reason.PAYLOAD_TOO_LARGE && !message.equals(Invalidation.ofAllKeys(message.cache()))) {
				send(Invalidation.ofAllKeys(message.cache()));
				return;
			}
			if (message instanceof CacheMessage.KeyFormats) {
				Loggers.MESSAGING.debug("The formats of keys were not sent", ex);
				return;
			}
			this.lateWrites.ifPresent(LateWrites::report);
			// The change has happened, so a failure of the call would mislead its caller
			this.notices.warn("messaging.eviction-unsent",
					"Eviction does not reach the other members: cache '" + message.cache() + "'. "
							+ Printable.clause(ex.getMessage())
							+ ". This member asks them to clear their caches instead. A member that it cannot reach "
							+ "may serve the old value until it expires. "
							+ "Finish work that writes before the member leaves.");
		}
	}

	private void sendOnceConnected(CacheMessage message) {
		synchronized (this.changedBeforeConnecting) {
			if (this.topic == null) {
				this.changedBeforeConnecting.add(message.cache());
				return;
			}
		}
		send(message);
	}

	@Override
	public void onMessage(CacheMessage message) {
		SharedCache cache = find(message.cache());
		if (cache != null) {
			apply(message.cache(), () -> cache.onMessage(message));
		}
	}

	/** A member that has crashed may also have committed without sending. */
	@Override
	public void onGap(TopicGapEvent gap) {
		Cluster cluster = this.cluster;
		// The own node reports a late readiness, for which the caches are cleared already
		if (cluster == null || !gap.publisher().equals(cluster.self())) {
			clearAll();
		}
	}

	private void clearAll() {
		this.bound.distrustAll();
		applyDue();
	}

	private void applyDue() {
		this.caches.forEach((name, cache) -> apply(name, cache.local()::applyDue));
	}

	private void apply(String name, Runnable invalidation) {
		try {
			invalidation.run();
		}
		catch (RuntimeException ex) {
			this.notices.warn("messaging.eviction-failed", "Cannot apply an eviction of another member: cache '" + name
					+ "'. Its provider has thrown an exception. The next read clears the cache.", ex);
		}
	}

}
