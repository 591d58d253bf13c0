package io.clusterboot.internal.entities.protocol;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Progress;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Promise;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * The promises between this host and each other one: <b>until a certain time, a host
 * starts no cron run before the other one has confirmed the announcement of that run.</b>
 * While the promise lasts, the other one therefore knows each run that may have begun,
 * even if the host has failed.
 * <p>
 * A promise outlasts the takeover of a shard, and is renewed only for a host that
 * answers. So a host that fails delays the runs of the others once, until their promises
 * end. They cannot tell it from one that is cut off, and may later get their shards.
 */
final class CronPromises {

	/** Bounds the memory for former hosts, and so the age of times that are proven. */
	private static final Duration MEMORY = Duration.ofHours(1);

	private final PeerHosts peers;

	/** How long a promise lasts. */
	final Duration length;

	/** A promise also binds this host after its receiver was removed. */
	private final Map<NodeId, Given> given = new HashMap<>();

	private final Map<NodeId, Received> received = new HashMap<>();

	/** This host may have missed other hosts before this time. */
	private Instant completeSince = Instant.EPOCH;

	private NodeId self;

	CronPromises(PeerHosts peers, Timing timing) {
		this.peers = peers;
		this.self = peers.hosts().self();
		// the time of a takeover, and the age of the last renewal
		this.length = Duration.ofMillis(timing.leases().failover() + 2 * timing.of(PeerWait.NEWS))
			.plus(CronTimes.CLOCK_DIFFERENCE);
	}

	/**
	 * Gives new hosts their first promise, and notes which ones are gone.
	 * @param lastRun when this host has last announced a run
	 */
	void onHosts(Instant lastRun, Instant time, long now) {
		Hosts hosts = this.peers.hosts();
		if (!hosts.self().equals(this.self)) {
			// this host was outside the cluster
			this.self = hosts.self();
			this.completeSince = time;
		}
		for (NodeId host : hosts.all()) {
			if (!host.equals(this.self)) {
				this.given.computeIfAbsent(host, (added) -> promise(lastRun, time, now));
				this.received.computeIfAbsent(host, (added) -> new Received()).goneAt = null;
			}
		}
		this.received.forEach((host, received) -> {
			if (received.goneAt == null && !hosts.all().contains(host)) {
				received.goneAt = time;
			}
		});
	}

	/** Renews the promises that are confirmed. Call it every few seconds. */
	void renew(Instant time, long now) {
		this.given.replaceAll((host, given) -> {
			Progress confirmed = this.peers.confirmedBy(host).progress();
			boolean answers = confirmed != null && confirmed.promise().until().equals(given.promise().until());
			return (answers && !given.promise().isForGood()) ? promise(given.unbrokenSince(time, now), time, now)
					: given;
		});
		this.given.entrySet()
			.removeIf((entry) -> now >= entry.getValue().end() && !this.peers.hosts().all().contains(entry.getKey()));
		this.received.values()
			.removeIf((received) -> received.goneAt != null && received.goneAt.plus(MEMORY).isBefore(time));
	}

	private Given promise(Instant since, Instant time, long now) {
		return new Given(new Promise(since, time.plus(this.length)), now + this.length.toMillis());
	}

	/**
	 * This host starts no further run, and no longer relies on the promises of others.
	 */
	void promiseForGood(Instant time, long now) {
		this.given.replaceAll((host, given) -> !this.peers.hosts().all().contains(host) ? given
				: new Given(new Promise(given.unbrokenSince(time, now), Promise.FOR_GOOD), Long.MAX_VALUE));
	}

	/** The runs up to a time did not fit into the announcements. */
	void exclude(Instant time) {
		this.given.replaceAll((host, given) -> time.isAfter(given.promise().since())
				? new Given(new Promise(time, given.promise().until()), given.end()) : given);
	}

	Promise promiseTo(NodeId host) {
		return Objects.requireNonNull(this.given.get(host)).promise();
	}

	/** Whether this host has a promise that it may have to keep. */
	boolean anyGiven() {
		return !this.given.isEmpty();
	}

	/**
	 * Returns the highest {@linkplain Progress#number number} whose runs may start.
	 * @param announced the highest number that this host has announced
	 */
	long confirmed(long announced, long now) {
		long confirmed = announced;
		for (Map.Entry<NodeId, Given> entry : this.given.entrySet()) {
			Received received = this.received.get(entry.getKey());
			if (now < entry.getValue().end() && (received == null || received.relies)) {
				Progress progress = this.peers.confirmedBy(entry.getKey()).progress();
				confirmed = Math.min(confirmed, (progress != null) ? progress.number() : 0);
			}
		}
		return confirmed;
	}

	/** Keeps the promise of an announcement, and returns false if that is outdated. */
	boolean onAnnouncement(NodeId from, ShardAnnouncement announcement, long now) {
		Received received = this.received.get(from);
		if (received == null || announcement.version() <= received.version) {
			return false;
		}
		received.version = announcement.version();
		Progress progress = announcement.content().progress();
		if (progress != null) {
			if (received.promise == null || !received.promise.until().equals(progress.promise().until())) {
				received.at = now;
			}
			received.promise = progress.promise();
			received.relies = !progress.promise().isForGood();
		}
		else if (announcement.content().listed() != null) {
			// its type has no cron schedule
			received.relies = false;
		}
		return true;
	}

	/** Whether this host knows each run that another one has started since a time. */
	boolean knowsRunsOf(NodeId host, Instant since, Instant time, long now) {
		Received received = this.received.get(host);
		Promise promise = (received != null) ? received.promise : null;
		if (received == null || promise == null || !promise.since().plus(CronTimes.CLOCK_DIFFERENCE).isBefore(since)) {
			return false;
		}
		// the clock of this host may be behind, and an announcement may be late
		return promise.isForGood() || (time.plus(CronTimes.CLOCK_DIFFERENCE).isBefore(promise.until())
				&& now < received.at + this.length.minus(CronTimes.CLOCK_DIFFERENCE).toMillis());
	}

	/**
	 * Whether this host knows each run that any host has started since a time. One that
	 * has known no other host cannot rule out that it was cut off from some.
	 */
	boolean knowsAllRuns(Instant since, Instant time, long now) {
		List<NodeId> hosts = this.received.entrySet()
			.stream()
			.filter((entry) -> !entry.getValue().wasGoneBy(since.minus(CronTimes.CLOCK_DIFFERENCE)))
			.map(Map.Entry::getKey)
			.toList();
		return since.isAfter(this.completeSince) && since.plus(MEMORY).isAfter(time) && !hosts.isEmpty()
				&& hosts.stream().allMatch((host) -> knowsRunsOf(host, since, time, now));
	}

	/** Whether a host cannot be reached, or has been removed since a time. */
	boolean isAnyMissing(Instant since) {
		return this.received.entrySet()
			.stream()
			.anyMatch((entry) -> !entry.getValue().wasGoneBy(since) && !this.peers.hosts().isReachable(entry.getKey()));
	}

	/**
	 * A promise of this host.
	 *
	 * @param end its monotonic end
	 */
	private record Given(Promise promise, long end) {

		/** After its end, runs may have started of which the other host knows nothing. */
		Instant unbrokenSince(Instant time, long now) {
			return (now < this.end) ? this.promise.since() : time;
		}

	}

	/** What this host knows of the promises of another one. */
	private static final class Received {

		/** That of its last announcement. */
		private long version;

		private @Nullable Promise promise;

		/** When the promise has arrived. */
		private long at;

		/** Whether it may rely on the promises of this host. */
		private boolean relies = true;

		/** Null while it is a host. */
		private @Nullable Instant goneAt;

		private boolean wasGoneBy(Instant time) {
			return this.goneAt != null && this.goneAt.isBefore(time);
		}

	}

}
