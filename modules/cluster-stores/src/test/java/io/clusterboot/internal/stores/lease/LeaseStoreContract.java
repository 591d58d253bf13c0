package io.clusterboot.internal.stores.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.DeputyLeaseStore.Entry;
import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * The contract of {@link LeaseStore} and {@link DeputyLeaseStore}, and their interplay
 * with released nodes. Each store runs it on each kind of server.
 */
@TestInstance(Lifecycle.PER_CLASS)
public abstract class LeaseStoreContract {

	protected static final String NAME = "shop";

	protected static final Duration SHORT = Duration.ofMillis(300_500);

	protected static final Duration LONG = Duration.ofHours(1);

	protected static final NodeId A = node("a");

	protected static final NodeId B = node("b");

	/** More than a test takes on a busy machine. */
	private static final Duration SLACK = Duration.ofMinutes(1);

	protected DeputyLeaseStore store;

	/** Returns the store of a new node. */
	protected abstract DeputyLeaseStore newStore();

	/** Returns a store whose server refuses connections. */
	protected abstract DeputyLeaseStore storeWithoutServer();

	/** Returns a store that sends the requests of the released build. */
	protected abstract LeaseStore releasedStore();

	/** Removes all that the stores have written. */
	protected abstract void reset();

	/** Deletes the lease {@link #NAME}. */
	protected abstract void deleteLease();

	/** Marks the addition of the lease {@link #NAME} as written by a newer build. */
	protected abstract void raiseFormat();

	protected abstract void letTimePass(Duration time);

	@BeforeEach
	protected void startWithNothing() {
		reset();
		this.store = newStore();
	}

	@Test
	protected void onlyTheOwnerRenewsAValidLease() {
		DeputyLeaseStore other = newStore();
		assertThat(this.store.acquire(NAME, A, LONG)).hasValue(1);
		assertThat(other.acquire(NAME, B, LONG)).isEmpty();
		letTimePass(LONG.minus(SLACK));
		assertThat(other.acquire(NAME, B, SHORT)).as("the duration of the holder counts").isEmpty();
		assertThat(this.store.acquire(NAME, A, LONG)).hasValue(1);
		letTimePass(SLACK);
		assertThat(other.acquire(NAME, B, LONG)).isEmpty();
		letTimePass(LONG);
		assertThat(other.acquire(NAME, B, LONG)).hasValue(2);
		assertThat(this.store.acquire(NAME, A, LONG)).isEmpty();
	}

	@Test
	protected void theSameOwnerGetsTheNextTokenAfterAnExpiry() {
		this.store.acquire(NAME, A, LONG);
		letTimePass(LONG);
		assertThat(this.store.acquire(NAME, A, LONG)).hasValue(2);
	}

	@Test
	protected void onlyTheNewestTokenReleases() {
		this.store.release(NAME, 1);
		this.store.acquire(NAME, A, LONG);
		this.store.release(NAME, 1);
		assertThat(this.store.acquire(NAME, A, LONG)).hasValue(2);
		this.store.release(NAME, 1);
		assertThat(newStore().acquire(NAME, B, LONG)).isEmpty();
		this.store.release(NAME, 2);
		assertThat(newStore().acquire(NAME, B, LONG)).hasValue(3);
	}

	@Test
	protected void leasesWithDifferentNamesAreIndependent() {
		assertThat(this.store.acquire(NAME, A, LONG)).hasValue(1);
		assertThat(this.store.acquire("Shop", B, LONG)).hasValue(1);
		String longest = "x".repeat(255);
		List<String> deputies = IntStream.range(0, 5).mapToObj((i) -> node("x".repeat(254) + i).toString()).toList();
		assertThat(this.store.take(longest, null, new Entry(node(longest), 1, deputies, SHORT, LONG, Long.MAX_VALUE)))
			.isPresent();
		Reading reading = this.store.read(longest).orElseThrow();
		assertThat(reading.deputies()).isEqualTo(deputies);
		assertThat(reading.tokenBound()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	protected void aReadingShowsTheEntryAndCountsBothExpiriesDown() {
		assertThat(this.store.supportsDeputies()).isTrue();
		assertThat(this.store.read(NAME)).isEmpty();
		long token = create();
		Reading reading = read();
		assertThat(reading).extracting("holder", "token", "version", "deputies", "tokenBound", "keysFree")
			.containsExactly(A.toString(), token, 1L, List.of("c:1#1", "d:1#1"), 1000L, false);
		assertLeft(reading, SHORT, LONG);
		assertThat(read().revision()).isEqualTo(reading.revision());
		letTimePass(SHORT.plus(SLACK));
		assertLeft(read(), SLACK.negated(), LONG.minus(SHORT).minus(SLACK));
	}

	@Test
	protected void takingNeedsThePresentRevisionButNoExpiry() {
		long token = create();
		String outdated = read().revision();
		this.store.renew(NAME, token, entry(A, 2));
		DeputyLeaseStore other = newStore();
		assertThat(other.take(NAME, null, entry(B, 3))).isEmpty();
		assertThat(other.take(NAME, outdated, entry(B, 3))).isEmpty();
		assertThat(read().version()).isEqualTo(2);
		assertThat(other.take(NAME, read().revision(), entry(B, 3))).hasValue(token + 1);
		assertThat(other.take(NAME, read().revision(), entry(B, 4))).hasValue(token + 2);
	}

	@Test
	protected void renewingNeedsTheHolderTheTokenAndAHigherVersion() {
		assertThat(this.store.renew(NAME, 1, entry(A, 1))).isFalse();
		long token = create();
		assertThat(this.store.renew(NAME, token, entry(A, 5))).isTrue();
		String revision = read().revision();
		assertThat(this.store.renew(NAME, token, entry(A, 5))).isFalse();
		assertThat(this.store.renew(NAME, token, entry(A, 4))).isFalse();
		assertThat(this.store.renew(NAME, token + 1, entry(A, 6))).isFalse();
		assertThat(this.store.renew(NAME, token, entry(B, 6))).isFalse();
		assertThat(read().revision()).isEqualTo(revision);
	}

	@Test
	protected void aRenewalSetsExpiriesThatHadPassedOrWereLater() {
		long token = create();
		letTimePass(LONG.multipliedBy(2));
		assertThat(this.store.renew(NAME, token, entry(A, 2))).isTrue();
		assertLeft(read(), SHORT, LONG);
		Duration shorter = Duration.ofMinutes(2);
		assertThat(this.store.renew(NAME, token, new Entry(A, 3, List.of(), shorter, shorter, 7))).isTrue();
		assertLeft(read(), shorter, shorter);
		assertThat(read()).extracting("token", "deputies", "tokenBound").containsExactly(token, List.of(), 7L);
	}

	@Test
	protected void aReleaseEndsBothLeasesAtOnceAndForGood() {
		long token = create();
		this.store.release(NAME, B, token, true);
		this.store.release(NAME, A, token + 1, true);
		assertThat(read().holder()).isEqualTo(A.toString());
		this.store.release(NAME, A, token, true);
		Reading reading = newStore().read(NAME).orElseThrow();
		assertThat(reading).extracting("holder", "token", "version", "deputies", "tokenBound", "keysFree")
			.containsExactly("", token, 1L, List.of(), 1000L, true);
		assertThat(List.of(reading.shortLeft(), reading.longLeft())).allMatch(Duration::isNegative);
		assertThat(this.store.renew(NAME, token, entry(A, 2))).as("a late renewal").isFalse();
		assertThat(this.store.take(NAME, reading.revision(), entry(B, 2))).hasValue(token + 1);
		assertThat(read().keysFree()).isFalse();
		this.store.release(NAME, B, token + 1, false);
		assertThat(read()).extracting("holder", "keysFree").containsExactly("", false);
	}

	@Test
	protected void aReleasedNodeWaitsForTheLongExpiryAndVoidsTheEntry() {
		assertWaitsAndVoidsTheEntry(releasedStore());
	}

	@Test
	protected void acquiringWaitsForTheLongExpiryAndVoidsTheEntry() {
		assertWaitsAndVoidsTheEntry(newStore());
	}

	private void assertWaitsAndVoidsTheEntry(LeaseStore other) {
		long token = create();
		assertThat(other.acquire(NAME, B, LONG)).isEmpty();
		letTimePass(SHORT.plus(SLACK));
		assertThat(other.acquire(NAME, B, LONG)).isEmpty();
		letTimePass(LONG);
		assertThat(other.acquire(NAME, B, LONG)).hasValue(token + 1);
		Reading reading = read();
		assertThat(reading).extracting("holder", "version", "deputies", "tokenBound")
			.containsExactly(B.toString(), 1L, List.of(), 1000L);
		assertLeft(reading, LONG, LONG);
		assertThat(this.store.renew(NAME, token, entry(A, 2))).isFalse();
		assertThat(other.acquire(NAME, B, LONG)).hasValue(token + 1);
		assertThat(this.store.take(NAME, reading.revision(), entry(A, 2))).as("after a renewal").isEmpty();
	}

	@Test
	protected void keysAreNotFreeAfterATermOfAReleasedNode() {
		long token = create();
		this.store.release(NAME, A, token, true);
		LeaseStore released = releasedStore();
		assertThat(released.acquire(NAME, B, LONG)).hasValue(token + 1);
		released.release(NAME, token + 1);
		assertThat(read()).extracting("holder", "version", "tokenBound", "keysFree")
			.containsExactly("", 1L, 1000L, false);
		assertThat(read().longLeft()).isNegative();
		assertThat(this.store.take(NAME, read().revision(), entry(A, 2))).hasValue(token + 2);
	}

	@Test
	protected void aRenewalWithoutAnEntryVoidsTheEntryOfTheSameHolder() {
		long token = create();
		assertThat(this.store.acquire(NAME, A, LONG)).hasValue(token);
		assertThat(read().deputies()).isEmpty();
		assertLeft(read(), LONG, LONG);
	}

	@Test
	protected void takesALeaseThatHasNeverHadAnEntry() {
		releasedStore().acquire(NAME, B, LONG);
		assertThat(read()).extracting("token", "version", "tokenBound").containsExactly(1L, 0L, 0L);
		assertThat(this.store.take(NAME, read().revision(), entry(A, 1))).hasValue(2);
		assertLeft(read(), SHORT, LONG);
	}

	@Test
	protected void aNewerFormatFailsAndIsNotOverwritten() {
		long token = create();
		String revision = read().revision();
		raiseFormat();
		assertThatIllegalStateException().isThrownBy(this::read).withMessageContaining("has format 2");
		assertThatIllegalStateException().isThrownBy(() -> this.store.take(NAME, revision, entry(B, 2)));
		assertThatIllegalStateException().isThrownBy(() -> this.store.renew(NAME, token, entry(A, 2)));
		assertThatIllegalStateException().isThrownBy(() -> this.store.release(NAME, A, token, true));
		assertThat(this.store.acquire(NAME, B, LONG)).isEmpty();
	}

	@Test
	protected void aDeletedLeaseNeverSuggestsThatNoOtherNodeHasHeldIt() {
		long token = this.store.acquire(NAME, A, LONG).orElseThrow();
		String revision = read().revision();
		deleteLease();
		assertThat(this.store.read(NAME)).isEmpty();
		assertThat(this.store.renew(NAME, token, entry(A, 2))).isFalse();
		assertThat(this.store.take(NAME, revision, entry(A, 2))).isEmpty();
		assertThat(newStore().take(NAME, null, entry(B, 1))).isPresent();
		long next = this.store.take(NAME, read().revision(), entry(A, 2)).orElseThrow();
		assertThat(next).isGreaterThan(token + 1);
		deleteLease();
		assertThat(create()).isGreaterThan(next + 1);
	}

	@Test
	protected void aTokenFromBeforeADeletionReleasesNothing() {
		this.store.acquire(NAME, A, LONG);
		deleteLease();
		assertThat(newStore().acquire(NAME, B, LONG)).hasValue(1);
		this.store.release(NAME, 1);
		assertThat(this.store.acquire(NAME, A, LONG)).isEmpty();
	}

	@Test
	protected void anOutageIsAFailureAndNoAnswer() {
		DeputyLeaseStore away = storeWithoutServer();
		assertThatRuntimeException().isThrownBy(() -> away.acquire(NAME, A, LONG));
		assertThatRuntimeException().isThrownBy(() -> away.read(NAME));
		assertThatRuntimeException().isThrownBy(() -> away.take(NAME, null, entry(A, 1)));
		assertThatRuntimeException().isThrownBy(() -> away.renew(NAME, 1, entry(A, 1)));
	}

	@Test
	protected void oneOfSeveralConcurrentNodesWins() throws Exception {
		List<DeputyLeaseStore> stores = IntStream.range(0, 4).mapToObj((i) -> newStore()).toList();
		for (int round = 0; round < 3; round++) {
			resetForRace();
			assertThat(winners(stores, (store, id) -> store.acquire(NAME, id, LONG).isPresent())).hasSize(1);
			resetForRace();
			assertOneTakes(stores, null);
			for (int i = 0; i < 3; i++) {
				assertOneTakes(stores, read().revision());
			}
			stores.forEach((store) -> store.read(NAME));
			letTimePass(LONG);
			assertThat(winners(stores, (store, id) -> store.acquire(NAME, id, LONG).isPresent())).hasSize(1);
		}
	}

	private void resetForRace() {
		reset();
		if (!createsTablesAtomically()) {
			assertThat(newStore().take("another-cluster", null, entry(A, 1))).isPresent();
		}
	}

	/** Returns whether the nodes of a race may also create the tables. */
	protected boolean createsTablesAtomically() {
		return true;
	}

	private void assertOneTakes(List<DeputyLeaseStore> stores, String revision) throws Exception {
		List<String> winners = winners(stores,
				(store, id) -> store.take(NAME, revision, new Entry(id, 1, List.of(id.toString()), SHORT, LONG, 1))
					.isPresent());
		assertThat(winners).containsExactly(read().holder()).isEqualTo(read().deputies());
	}

	private static List<String> winners(List<DeputyLeaseStore> stores, BiPredicate<DeputyLeaseStore, NodeId> attempt)
			throws Exception {
		ExecutorService executor = Executors.newFixedThreadPool(stores.size());
		try {
			CyclicBarrier start = new CyclicBarrier(stores.size());
			List<Callable<List<String>>> attempts = new ArrayList<>();
			for (DeputyLeaseStore store : stores) {
				NodeId id = node("node-" + attempts.size());
				attempts.add(() -> {
					start.await(Patience.SECONDS, TimeUnit.SECONDS);
					return attempt.test(store, id) ? List.of(id.toString()) : List.of();
				});
			}
			List<String> winners = new ArrayList<>();
			for (Future<List<String>> result : executor.invokeAll(attempts)) {
				winners.addAll(result.get());
			}
			return winners;
		}
		finally {
			executor.shutdownNow();
		}
	}

	@Test
	protected void aReadingNeverShowsHalfOfAWrite() {
		long token = create();
		DeputyLeaseStore leader = newStore();
		CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> {
			for (int version = 2; version <= 30; version++) {
				OptionalLong next = leader.take(NAME, leader.read(NAME).orElseThrow().revision(), entry(A, version));
				assertThat(next).hasValue(token + version - 1);
			}
		});
		do {
			Reading reading = read();
			assertThat(reading.version()).isEqualTo(reading.token() - token + 1);
			assertThat(reading.deputies()).hasSize(2);
		}
		while (!writes.isDone());
		writes.join();
	}

	protected final long create() {
		return this.store.take(NAME, null, entry(A, 1)).orElseThrow();
	}

	protected final Reading read() {
		return this.store.read(NAME).orElseThrow();
	}

	protected static void assertLeft(Reading reading, Duration shortLeft, Duration longLeft) {
		assertThat(reading.shortLeft()).isBetween(shortLeft.minus(SLACK), shortLeft);
		assertThat(reading.longLeft()).isBetween(longLeft.minus(SLACK), longLeft);
	}

	public static Entry entry(NodeId holder, long version) {
		return new Entry(holder, version, List.of("c:1#1", "d:1#1"), SHORT, LONG, version * 1000);
	}

	public static NodeId node(String host) {
		return new NodeId(new NodeAddress(host, 1), 1);
	}

}
