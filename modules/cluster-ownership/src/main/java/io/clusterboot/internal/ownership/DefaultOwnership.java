package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipMove;
import io.clusterboot.internal.ownership.v1.OwnershipOwners;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import org.jspecify.annotations.Nullable;

/** The {@link Ownership} of a node. */
public final class DefaultOwnership implements Ownership {

	/** The handler of requests to hand over all work and to leave. */
	public static final String DRAIN_HANDLER = "clusterboot.drain";

	/** The handler of requests to go on standby ("true") or to become active. */
	public static final String STANDBY_HANDLER = "clusterboot.standby";

	private final Cluster cluster;

	private final Messenger messenger;

	private final OwnershipRuntime runtime;

	private final Consumer<Object> events;

	private final Map<String, SingletonClaim> claims = new ConcurrentHashMap<>();

	/** The claims that {@link #stop} leaves to {@link #stopStaying}. */
	private final Set<SingletonClaim> staying = ConcurrentHashMap.newKeySet();

	/** Completes when the first round of {@link #offerAll} has ended. */
	private volatile CompletableFuture<Void> offered = CompletableFuture.completedFuture(null);

	private volatile boolean standby;

	/**
	 * Creates the ownership of a node.
	 * @param cluster its membership
	 * @param messenger its messaging
	 * @param runtime its session
	 * @param events receives the events of ownership, on the thread of the owner
	 */
	public DefaultOwnership(Cluster cluster, Messenger messenger, OwnershipRuntime runtime, Consumer<Object> events) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.runtime = runtime;
		this.events = events;
	}

	@Override
	public KeyClaim claim(String key, KeyOwner owner) {
		return claim(key, owner, SingletonClaim.Purpose.APPLICATION);
	}

	/** See {@link #claim(String, KeyOwner)}. */
	public synchronized SingletonClaim claim(String key, KeyOwner owner, SingletonClaim.Purpose purpose) {
		KeyNames.check(key);
		SingletonClaim claim = new SingletonClaim(key, owner, purpose, this.runtime, this.events,
				(closed) -> this.claims.remove(key, closed));
		if (this.claims.putIfAbsent(key, claim) != null) {
			throw new IllegalArgumentException("This member has claimed '" + key + "' already");
		}
		claim.setStandby(this.standby);
		return claim;
	}

	/** Hands all singletons over and takes no further ones, or claims them again. */
	public synchronized void setStandby(boolean standby) {
		this.standby = standby;
		this.claims.values().forEach((claim) -> claim.setStandby(standby));
	}

	public boolean isStandby() {
		return this.standby;
	}

	public boolean hasClaims() {
		return !this.claims.isEmpty();
	}

	/** Whether this member has claimed a key. */
	public boolean hasClaimed(String key) {
		return this.claims.containsKey(key);
	}

	/** Returns the keys that this member owns. */
	public List<KeyClaim> owned() {
		return this.claims.values().stream().filter(KeyClaim::isOwner).map(KeyClaim.class::cast).toList();
	}

	@Override
	public CompletableFuture<List<OwnedKey>> owners() {
		return owners(OwnershipQuery.getDefaultInstance(), new ArrayList<>());
	}

	/**
	 * Returns all singletons, and at least the given number of the locks that are held
	 * longest. Fails as {@link #owners()} does.
	 */
	public CompletableFuture<List<OwnedKey>> owners(int oldestLocks) {
		return owners(OwnershipQuery.newBuilder().setOldestLocks(oldestLocks).build(), new ArrayList<>());
	}

	/** Adds one page of keys to those before it, and asks for the next one. */
	private CompletableFuture<List<OwnedKey>> owners(OwnershipQuery query, List<OwnedKey> keys) {
		return query(query).thenCompose((page) -> {
			Instant now = Instant.now();
			page.getKeysList().forEach((key) -> keys.add(toOwnedKey(key, now)));
			if (page.getMore()) {
				OwnershipKey last = page.getKeys(page.getKeysCount() - 1);
				return owners(query.toBuilder().setAfter(last).build(), keys);
			}
			return CompletableFuture
				.completedFuture(keys.stream().sorted(Comparator.comparing(OwnedKey::key)).toList());
		});
	}

	/**
	 * Asks the leader who holds a lock and who waits for it. Fails as {@link #owners()}
	 * does.
	 */
	public CompletableFuture<LockStatus> lock(String name) {
		return query(OwnershipQuery.newBuilder().setLock(name).build()).thenApply((answer) -> {
			Instant now = Instant.now();
			List<LockStatus.Waiter> waiters = answer.getWaitersList()
				.stream()
				.map((waiter) -> new LockStatus.Waiter(Key.memberOf(waiter), now.minusMillis(waiter.getAge())))
				.toList();
			OwnedKey holder = (answer.getKeysCount() > 0) ? toOwnedKey(answer.getKeys(0), now) : null;
			return new LockStatus(holder, answer.getWaiting(), waiters);
		});
	}

	private CompletableFuture<OwnershipOwners> query(OwnershipQuery query) {
		return askLeader(query, OwnershipOwners.class).thenApply((answer) -> {
			if (answer == null || !answer.getKnown()) {
				throw new NotPrimaryException("The leader does not know all owners yet");
			}
			return answer;
		});
	}

	private static OwnedKey toOwnedKey(OwnershipKey key, Instant now) {
		return new OwnedKey(key.getKey(), key.getLock(), Key.memberOf(key), key.getToken(),
				now.minusMillis(key.getAge()));
	}

	@Override
	public CompletableFuture<Void> move(String key, @Nullable NodeAddress member) {
		OwnershipMove.Builder move = OwnershipMove.newBuilder().setKey(key);
		if (member != null) {
			move.setHost(member.host()).setPort(member.port());
		}
		return askLeader(move.build(), String.class).thenAccept((refusal) -> {
			if (refusal != null && !refusal.isEmpty()) {
				throw new IllegalArgumentException(refusal);
			}
		});
	}

	private <T> CompletableFuture<@Nullable T> askLeader(Object question, Class<T> answer) {
		NodeId leader = this.cluster.state().leader();
		if (leader == null) {
			return CompletableFuture.failedFuture(new NotPrimaryException("There is no leader at the moment"));
		}
		return this.messenger.ask(leader, OwnershipRuntime.HANDLER, question, Map.of(), answer,
				Duration.ofMillis(this.runtime.timing().of(PeerWait.INQUIRY)));
	}

	/** Interrupts owners that do not stop in time. */
	public void interrupt() {
		this.claims.values().forEach(SingletonClaim::interrupt);
	}

	/**
	 * Takes no further singleton, and gives up each one as soon as another member waits
	 * for it. Only the leader knows that, so this member keeps asking it for a move.
	 * @param mayStay whether a key without a successor outlasts {@link #stop}
	 */
	public void offerAll(Predicate<String> mayStay) {
		List<SingletonClaim> all = List.copyOf(this.claims.values());
		all.forEach(SingletonClaim::endWithGrant);
		all.stream().filter((claim) -> !claim.isClosing() && mayStay.test(claim.key())).forEach(this.staying::add);
		this.offered = offer(all);
	}

	/**
	 * Asks for one key after the other, as there may be thousands. A leader that does not
	 * answer ends the round.
	 */
	private CompletableFuture<Void> offer(List<SingletonClaim> claims) {
		List<SingletonClaim> open = claims.stream().filter((claim) -> !claim.isClosing()).toList();
		CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
		if (open.isEmpty()) {
			return round;
		}
		if (this.cluster.state().members().size() > 1) {
			for (SingletonClaim claim : open) {
				round = round.thenCompose((previous) -> offer(claim));
			}
		}
		return round.handle((done, failure) -> {
			if (failure != null) {
				Loggers.OWNERSHIP.debug("The leader has not named the successors of this member", failure);
			}
			this.runtime.timer.after(Pacing.RECHECK.ms(), () -> offer(open));
			return null;
		});
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the shutdown waits for all claims
	private CompletableFuture<Void> offer(SingletonClaim claim) {
		if (claim.isClosing()) {
			return CompletableFuture.completedFuture(null);
		}
		return askLeader(OwnershipMove.newBuilder().setKey(claim.key()).build(), String.class).thenAccept((refusal) -> {
			if (refusal == null || refusal.isEmpty()) {
				claim.stop();
			}
		});
	}

	/** Whether a key outlasts {@link #stop} unless it finds a successor. */
	public boolean stays(String key) {
		SingletonClaim claim = this.claims.get(key);
		return claim != null && this.staying.contains(claim);
	}

	/**
	 * Ends all claims at the same time, except for those that stay.
	 * @return completes when these singletons have stopped
	 */
	public CompletableFuture<Void> stop() {
		if (this.staying.isEmpty()) {
			return stopOthers();
		}
		return CompletableFuture.allOf(stopOthers(), this.offered.thenCompose((done) -> {
			this.staying.removeIf(SingletonClaim::isClosing);
			return stopOthers();
		}));
	}

	private CompletableFuture<Void> stopOthers() {
		return stopAll(this.claims.values().stream().filter((claim) -> !this.staying.contains(claim)));
	}

	/** Ends the claims that have stayed, and completes when they have stopped. */
	public CompletableFuture<Void> stopStaying() {
		return stopAll(this.staying.stream());
	}

	private static CompletableFuture<Void> stopAll(Stream<SingletonClaim> claims) {
		return CompletableFuture.allOf(claims.map(SingletonClaim::stop).toArray(CompletableFuture[]::new));
	}

}
