package io.clusterboot.internal.ownership;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.clusterboot.ClusterState;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * Grants locks among the threads of an application without a cluster, in the order of
 * their claims. It answers each claim at once, and no lock is ever lost.
 */
final class LocalLockSource extends LockSource {

	private final NodeServices services;

	/** The claims of each lock by their numbers. The first one holds it. */
	private final Map<String, Map<Long, ClaimListener>> queues = new HashMap<>();

	private final Map<Long, String> keys = new HashMap<>();

	private long lastClaim;

	private long lastToken;

	private boolean closed;

	LocalLockSource(NodeServices services) {
		this.services = services;
	}

	@Override
	synchronized long claim(ClaimKind kind, String key, ClaimListener listener) {
		if (this.closed) {
			listener.onStopped();
			return 0;
		}
		long claim = ++this.lastClaim;
		this.keys.put(claim, key);
		Map<Long, ClaimListener> queue = this.queues.computeIfAbsent(key, (free) -> new LinkedHashMap<>());
		queue.put(claim, listener);
		if (queue.size() == 1) {
			grantFirst(queue);
		}
		else {
			listener.onWaiting(null);
		}
		return claim;
	}

	/**
	 * A leader also starts from the time, so both can follow each other at a database.
	 */
	private void grantFirst(Map<Long, ClaimListener> queue) {
		this.lastToken = Math.max(this.lastToken + 1, TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
		Map.Entry<Long, ClaimListener> first = queue.entrySet().iterator().next();
		first.getValue()
			.onGranted(OwnershipGrant.newBuilder()
				.setNumber(first.getKey())
				.setToken(this.lastToken)
				.setReleased(true)
				.build());
	}

	@Override
	void withdraw(long claim) {
		// the release follows, and nothing records an unused grant
	}

	@Override
	synchronized void release(long claim, @Nullable String checkpoint) {
		String key = this.keys.remove(claim);
		if (key == null) {
			return;
		}
		Map<Long, ClaimListener> queue = Objects.requireNonNull(this.queues.get(key));
		boolean held = queue.keySet().iterator().next() == claim;
		queue.remove(claim);
		if (queue.isEmpty()) {
			this.queues.remove(key);
		}
		else if (held) {
			grantFirst(queue);
		}
	}

	/** Fails the attempts that wait, and all later ones. */
	synchronized void close() {
		this.closed = true;
		this.queues.values().forEach((queue) -> queue.values().stream().skip(1).forEach(ClaimListener::onStopped));
	}

	synchronized Stream<WatchedWork> work() {
		List<ClaimListener> holders = this.queues.values()
			.stream()
			.map((queue) -> queue.values().iterator().next())
			.toList();
		return holders.stream().map(ClaimListener::work).filter(Objects::nonNull);
	}

	/** The actions of locks only wake other threads. */
	@Override
	void afterSession(Runnable action) {
		action.run();
	}

	@Override
	void onWork() {
		this.services.watchdog().onWork();
	}

	@Override
	void finishUnlessWorking() {
		// there is no cluster to leave
	}

	@Override
	boolean isJoining() {
		return true;
	}

	@Override
	boolean isValid() {
		return true;
	}

	@Override
	boolean isDowned(ClaimKind kind, String key) {
		return false;
	}

	@Override
	String causeOfLoss(ClaimKind kind, String key) {
		throw new IllegalStateException("A local lock is never lost");
	}

	@Override
	@Nullable KeyDelay delay() {
		return null;
	}

	@Override
	String dialFailure() {
		return "";
	}

	@Override
	boolean isPrimary() {
		return true;
	}

	@Override
	ClusterState state() {
		throw new IllegalStateException("A local claim is never without an answer");
	}

	@Override
	Notices notices() {
		return this.services.notices();
	}

	@Override
	Timing timing() {
		return new Timing(ClusterSettings.builder().build());
	}

}
