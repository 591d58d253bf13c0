package io.clusterboot.internal.spring.cache;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

import io.clusterboot.internal.spring.cache.CacheMessage.KeyFormats;
import org.jspecify.annotations.Nullable;

/**
 * Drops the entries of one cache that an eviction may have missed, because its member
 * builds keys in another way. A writer sends its {@link KeyUse} before its evictions. An
 * eviction clears the whole cache if none has arrived recently, as just after this member
 * has subscribed, and while replicas differ in their version, because no declaration
 * shows a change of code. So does an unfamiliar key if code builds the keys. All of this
 * happens once in a bound.
 */
final class ForeignKeys {

	/** Begins the formats that are a {@link KeyUse}. */
	private static final String USE = "use ";

	/** Half of the shortest bound, for which a receiver keeps a {@link KeyUse}. */
	private static final long REPEAT_NANOS = 1_000_000_000;

	private final String name;

	private final CoveredCache local;

	private final Keys keys;

	private final SharedCache.Others others;

	private final String writerId = Long.toHexString(ThreadLocalRandom.current().nextLong());

	private final Map<String, Received> writers = new ConcurrentHashMap<>();

	private final AtomicBoolean clearingWaits = new AtomicBoolean();

	private final AtomicBoolean checkWaits = new AtomicBoolean();

	private volatile @Nullable Sent sent;

	ForeignKeys(String name, CoveredCache local, Keys keys, SharedCache.Others others) {
		this.name = name;
		this.local = local;
		this.keys = keys;
		this.others = others;
	}

	/** Precedes the eviction of a key on the other members. */
	void announce() {
		Sent last = this.sent;
		Sent next = new Sent(this.keys.shapeCount(), this.local.nowNanos());
		if (last == null || last.shapes() != next.shapes() || next.nanos() - last.nanos() >= REPEAT_NANOS) {
			this.others.send(new KeyFormats(this.name, USE + this.writerId + " " + this.keys.use().encode()));
			this.sent = next;
		}
	}

	void onFormats(String formats) {
		if (formats.startsWith(USE) && !this.others.assumes(Assumption.SAME_KEYS, this.name)) {
			String[] parts = formats.split(" ", -1);
			this.writers.put(parts[1], new Received(KeyUse.decode(parts[2]), this.local.nowNanos()));
		}
	}

	/** Takes the key, if this member can have such a one. */
	void onEviction(Optional<Object> key) {
		if (this.others.versionsDiffer() || lacksKeyUse()) {
			reviewOnce(this.clearingWaits, this::clear);
		}
		if (!this.writers.isEmpty()) {
			if (this.keys.areBuiltInCode() && this.keys.hasAny() && key.filter(this.keys::isFamiliar).isEmpty()) {
				this.keys.reportDifference();
				reviewOnce(this.clearingWaits, this::clear);
			}
			reviewOnce(this.checkWaits, this::dropMissed);
		}
	}

	/** Among equal versions, the loads of different keys must not clear each other. */
	void onComparison() {
		if (this.others.versionsDiffer()) {
			reviewOnce(this.clearingWaits, this::clear);
		}
	}

	private boolean lacksKeyUse() {
		return this.keys.hasAny() && this.writers.values().stream().noneMatch(this::isRecent)
				&& !this.others.assumes(Assumption.SAME_KEYS, this.name);
	}

	private boolean isRecent(Received writer) {
		return this.local.nowNanos() - writer.nanos() <= this.local.boundNanos();
	}

	private void reviewOnce(AtomicBoolean waits, LongConsumer invalidation) {
		if (!waits.getAndSet(true)) {
			this.local.reviewOnTime((version) -> {
				waits.set(false);
				invalidation.accept(version);
			});
		}
	}

	private void clear(long version) {
		this.local.onChangeByOthers();
		this.local.clear(version);
	}

	private void dropMissed(long version) {
		KeyUse own = this.keys.use();
		Set<String> missed = new HashSet<>();
		this.writers.values().forEach((writer) -> missed.addAll(own.missedBy(writer.use())));
		if (!missed.isEmpty()) {
			this.keys.reportDifference();
			this.local.onChangeByOthers();
			if (missed.containsAll(own.used())) {
				this.local.clear(version);
			}
			else {
				this.local.clearExcept((key) -> !missed.contains(Keys.hash(this.keys.shapeOf(key))), version);
			}
		}
		this.writers.values().removeIf((writer) -> !isRecent(writer));
	}

	private record Sent(int shapes, long nanos) {
	}

	private record Received(KeyUse use, long nanos) {
	}

}
