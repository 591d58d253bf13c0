package io.clusterboot.internal.spring.ownership;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.ownership.SingletonClaim;
import io.clusterboot.internal.ownership.SingletonClaim.Purpose;
import io.clusterboot.ownership.KeyOwner;
import org.jspecify.annotations.Nullable;

/**
 * Makes the claims of this member follow what it wants to claim. A key is claimed again
 * only when its former claim has ended.
 */
final class SingletonClaims {

	private final DefaultOwnership ownership;

	private final Map<String, Wish> wishes = new HashMap<>();

	private final Map<String, Held> held = new HashMap<>();

	SingletonClaims(DefaultOwnership ownership) {
		this.ownership = ownership;
	}

	synchronized void claim(String key, KeyOwner owner, Purpose purpose) {
		this.wishes.put(key, new Wish(owner, purpose));
		update(key);
	}

	synchronized void release(String key) {
		this.wishes.remove(key);
		update(key);
	}

	/** See {@link DefaultOwnership#stays}. */
	boolean stays(String key) {
		return this.ownership.stays(key);
	}

	/** Completes when the work of all keys has ended, except for those that stay. */
	synchronized CompletableFuture<Void> releaseAll() {
		this.wishes.keySet().removeIf((key) -> !stays(key));
		List.copyOf(this.held.keySet()).forEach(this::update);
		return CompletableFuture.allOf(this.held.values()
			.stream()
			.map((it) -> it.ended)
			.filter(Objects::nonNull)
			.toArray(CompletableFuture[]::new));
	}

	private void update(String key) {
		Wish wish = this.wishes.get(key);
		Held present = this.held.get(key);
		if (present == null) {
			// the application may claim the name of a former job in its own code
			if (wish != null && !(wish.purpose() == Purpose.MAINTENANCE && this.ownership.hasClaimed(key))) {
				this.held.put(key, new Held(wish, this.ownership.claim(key, wish.owner(), wish.purpose())));
			}
		}
		else if (present.ended == null && !present.wish.equals(wish)) {
			present.ended = present.claim.stop().thenRun(() -> onEnded(key));
		}

	}

	private synchronized void onEnded(String key) {
		this.held.remove(key);
		update(key);
	}

	/** See {@link SingletonClaim#startMore}. */
	synchronized void startMore(String key, Runnable work) {
		Held present = this.held.get(key);
		if (present != null && present.wish.purpose() == Purpose.ANNOTATION) {
			present.claim.startMore(work);
		}
	}

	/** Interrupts the work of the keys that are being released. */
	synchronized void interrupt() {
		this.held.values().stream().filter((it) -> it.ended != null).forEach((it) -> it.claim.interrupt());
	}

	private record Wish(KeyOwner owner, Purpose purpose) {
	}

	private static final class Held {

		private final Wish wish;

		private final SingletonClaim claim;

		/** Null until the claim is to end. */
		private @Nullable CompletableFuture<Void> ended;

		private Held(Wish wish, SingletonClaim claim) {
			this.wish = wish;
			this.claim = claim;
		}

	}

}
