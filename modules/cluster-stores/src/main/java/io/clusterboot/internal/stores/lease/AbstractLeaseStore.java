package io.clusterboot.internal.stores.lease;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.stores.lease.Snapshot.Content;
import org.jspecify.annotations.Nullable;

/**
 * {@link DeputyLeaseStore} on top of a compare-and-set. Each method reads the lease,
 * decides, and writes if the lease is still the same. Nothing is locked in between, so a
 * node that freezes blocks no other. A renewal first tries to do without the reading.
 */
public abstract class AbstractLeaseStore implements DeputyLeaseStore {

	private static final int MAX_ATTEMPTS = 10;

	private static final Duration PASSED = Duration.ofMillis(-1);

	private static final Instant TOKEN_EPOCH = Instant.parse("2025-01-01T00:00:00Z");

	/** Half of the range of a token in Kubernetes. */
	private static final long FIRST_TOKENS = 1L << 30;

	/** The last grant of each lease by this store. A deleted lease forgets its token. */
	private final Map<String, Lease> grants = new ConcurrentHashMap<>();

	/**
	 * Reads a lease and its addition at the same instant.
	 * @param name the name of the lease
	 * @param withAddition false reads the lease as if it had no addition, which may be
	 * missing or of a newer format
	 * @return the result
	 */
	protected abstract Snapshot load(String name, boolean withAddition);

	/**
	 * Renews a lease in one request, provided that it has this holder and token, and an
	 * addition with a lower version.
	 * @param name the name of the lease
	 * @param lease the new lease
	 * @param addition the new addition
	 * @return false if nothing was written, for whichever reason
	 */
	protected abstract boolean renewUnread(String name, Lease lease, Addition addition);

	@Override
	public final OptionalLong acquire(String name, NodeId owner, Duration validity) {
		String holder = owner.toString();
		return granted(name, change(name, false, (found) -> {
			if (found == null) {
				return new Change(new Lease(holder, tokenAfterLoss(name), validity), null);
			}
			Lease lease = found.lease();
			if (lease.isValid()) {
				return lease.holder().equals(holder) ? new Change(new Lease(holder, lease.token(), validity), null)
						: null;
			}
			long token = (lease.token() < lastToken(name)) ? tokenAfterLoss(name) : lease.token() + 1;
			return new Change(new Lease(holder, token, validity), null);
		}));
	}

	@Override
	public final void release(String name, long token) {
		change(name, false,
				(found) -> (found != null && found.lease().token() == token && !found.lease().holder().isEmpty()
						&& !reusesToken(name, found.lease())) ? new Change(Lease.released(token), null) : null);
	}

	@Override
	public final Optional<Reading> read(String name) {
		return Optional.ofNullable(load(name, true).content()).map(AbstractLeaseStore::reading);
	}

	@Override
	public final OptionalLong take(String name, @Nullable String revision, Entry entry) {
		return granted(name, change(name, true, (found) -> {
			if (!Objects.equals(revision, (found != null) ? found.revision() : null)) {
				return null;
			}
			return Change.to(entry, (found != null) ? found.lease().token() + 1 : firstToken(name));
		}));
	}

	@Override
	public final boolean renew(String name, long token, Entry entry) {
		if (renewUnread(name, new Lease(entry.holder().toString(), token, entry.longLease()), Addition.of(entry))) {
			return true;
		}
		return change(name, true, (found) -> (found != null && isHeld(found, entry.holder(), token)
				&& found.addition().version() < entry.version()) ? Change.to(entry, token) : null) != null;
	}

	@Override
	public final void release(String name, NodeId holder, long token, boolean keysFree) {
		change(name, true, (found) -> {
			if (found == null || !isHeld(found, holder, token)) {
				return null;
			}
			Addition last = found.addition();
			return new Change(Lease.released(token),
					new Addition(last.version(), "", Duration.ZERO, last.tokenBound(), keysFree));
		});
	}

	/** Returns the written lease; null if the rule has refused. */
	private @Nullable Lease change(String name, boolean withAddition, Rule rule) {
		Set<@Nullable String> revisions = new HashSet<>();
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			Snapshot snapshot = load(name, withAddition);
			Content found = snapshot.content();
			revisions.add((found != null) ? found.revision() : null);
			Change change = rule.apply(found);
			if (change == null) {
				return null;
			}
			if (snapshot.writer().write(change.lease(), change.addition())) {
				return change.lease();
			}
		}
		throw new IllegalStateException("the lease " + name + ((revisions.size() > 1)
				? " changes too often to be written"
				: " cannot be written, because its readings are outdated. If a proxy sends queries to a standby, "
						+ "let the witness bypass it"));
	}

	private OptionalLong granted(String name, @Nullable Lease lease) {
		if (lease == null) {
			return OptionalLong.empty();
		}
		this.grants.put(name, lease);
		return OptionalLong.of(lease.token());
	}

	private long lastToken(String name) {
		Lease grant = this.grants.get(name);
		return (grant != null) ? grant.token() : 0;
	}

	/** Leaves a gap, because others may have held the lease that was lost. */
	private long tokenAfterLoss(String name) {
		long last = lastToken(name);
		return (last != 0) ? last + 2 : 1;
	}

	/**
	 * A leader that gets its last token plus one concludes that there was no leader in
	 * between. If a deleted lease began at 1 again, other leaders could count up to that
	 * token. So it begins at the number of seconds, which grows faster than any token.
	 */
	private long firstToken(String name) {
		long seconds = Duration.between(TOKEN_EPOCH, Instant.now()).toSeconds();
		return Math.max(Math.floorMod(seconds, FIRST_TOKENS), tokenAfterLoss(name));
	}

	/** Whether a lease that was deleted or restored has given a token a second time. */
	private boolean reusesToken(String name, Lease lease) {
		Lease grant = this.grants.get(name);
		return grant != null && (lease.token() < grant.token()
				|| (lease.token() == grant.token() && !lease.holder().equals(grant.holder())));
	}

	private static boolean isHeld(Content found, NodeId holder, long token) {
		return found.lease().token() == token && found.lease().holder().equals(holder.toString());
	}

	private static Reading reading(Content found) {
		Lease lease = found.lease();
		Addition addition = found.addition();
		boolean released = lease.holder().isEmpty();
		return new Reading(found.revision(), lease.holder(), lease.token(), addition.version(), addition.deputyList(),
				released ? PASSED : addition.shortLeft(), released ? PASSED : lease.left(), addition.tokenBound(),
				addition.keysFree());
	}

	/** Decides what to write; null for nothing. */
	private interface Rule {

		@Nullable Change apply(@Nullable Content found);

	}

	private record Change(Lease lease, @Nullable Addition addition) {

		static Change to(Entry entry, long token) {
			return new Change(new Lease(entry.holder().toString(), token, entry.longLease()), Addition.of(entry));
		}

	}

}
