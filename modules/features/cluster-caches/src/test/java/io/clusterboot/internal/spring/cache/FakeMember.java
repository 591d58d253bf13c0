package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.spring.cache.CacheMessage.Invalidation;
import io.clusterboot.internal.spring.transactions.OpenTransactions;

import org.springframework.cache.Cache;

/** The surroundings of the caches of one member, with a clock that the test sets. */
final class FakeMember implements SharedCache.Others, StalenessBound.Times {

	static final Duration BOUND = Duration.ofSeconds(10);

	static final Duration MAX_AGE = Duration.ofMinutes(10);

	final AtomicLong now = new AtomicLong();

	final List<Invalidation> invalidations = new CopyOnWriteArrayList<>();

	private final OpenTransactions openTransactions = new OpenTransactions();

	private final StalenessBound bound = new StalenessBound(BOUND, MAX_AGE, this);

	Consumer<CacheMessage> others = (message) -> {
	};

	final Set<Assumption> assumptions = new HashSet<>();

	boolean alone;

	boolean versionsDiffer;

	Duration lag = Duration.ZERO;

	private boolean cutOff;

	SharedCache share(Cache cache) {
		SharedCache shared = new SharedCache(cache.getName(), this.bound.cover(new Notices()), new KeyCodec(), this);
		shared.viewOf(cache);
		return shared;
	}

	void cutOff() {
		this.cutOff = true;
	}

	@Override
	public boolean versionsDiffer() {
		return this.versionsDiffer;
	}

	@Override
	public boolean assumes(Assumption assumption, String cache) {
		return this.assumptions.contains(assumption);
	}

	@Override
	public OpenTransactions openTransactions() {
		return this.openTransactions;
	}

	@Override
	public void onAcl(String cache) {
		throw new AssertionError("No test has ACLs");
	}

	@Override
	public boolean canRace() {
		return !this.alone;
	}

	@Override
	public void send(CacheMessage message) {
		if (message instanceof Invalidation invalidation) {
			this.invalidations.add(invalidation);
		}
		this.others.accept(CacheMessage.FORMAT.decode("invalidation", CacheMessage.FORMAT.encode(message)));
	}

	@Override
	public Runnable reserve() {
		return () -> {
		};
	}

	@Override
	public long nowNanos() {
		return this.now.get();
	}

	@Override
	public long receivedAsOfNanos() {
		return this.cutOff ? -BOUND.toNanos() : nowNanos() - this.lag.toNanos();
	}

	@Override
	public long renewTrust() {
		return receivedAsOfNanos();
	}

}
