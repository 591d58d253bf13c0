package io.clusterboot.internal.entities.protocol;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Progress;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.ShardTimes;
import io.clusterboot.internal.entities.protocol.ShardState.HandingOver;
import io.clusterboot.internal.jobs.schedule.RunRecord;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * Passes the {@link CronTimes} of shards from one holder to the next. A holder announces
 * them to all hosts before each run, and a last time before it releases a shard.
 * <p>
 * <b>The next holder continues from the latest times only with proof that no run has
 * begun which they lack.</b> There are two proofs:
 * <ul>
 * <li>The leader names their token as that of the last holder, and they are either its
 * last ones, or its {@linkplain CronPromises promise} has lasted until now.</li>
 * <li>The promises of all hosts have lasted since then. A new leader names no token, so
 * any of them may have held the shard in between.</li>
 * </ul>
 * Without proof, it leaves out the runs that are in doubt, and counts them as lost. The
 * runs of a {@linkplain RunRule#isAnnounced frequent schedule} are not announced, so only
 * the last times of the last holder prove anything about them.
 */
final class CronHandOver {

	/** How long a shard waits until its next holder has its times. */
	static final PeerWait CONFIRMATION = PeerWait.NEWS;

	private final HostedType type;

	private final RunScheduler scheduler;

	private final List<RunRule> rules;

	private final PeerHosts peers;

	private final CronPromises promises;

	/** The size of the range; 0 without one. The ids of another size cover other data. */
	private final int range;

	/** The room for times in an announcement. */
	private final int maxBytes;

	/** The latest times of each shard, which may be those of this host. */
	private final Map<Shard, Known> known = new HashMap<>();

	/** When all locks of this host were last seen to be valid. */
	private Instant heldAt;

	/** The number of the last run that is in an announcement. */
	private long announced;

	/** Whether this host has promised to start no further run. */
	private boolean stopped;

	CronHandOver(HostedType type, PeerHosts peers, Timing timing, int range, int maxBytes, long now) {
		this.type = type;
		this.scheduler = Objects.requireNonNull(type.scheduler);
		this.rules = this.scheduler.cronRules();
		this.peers = peers;
		this.promises = new CronPromises(peers, timing);
		this.range = range;
		this.maxBytes = maxBytes;
		this.heldAt = time();
		onHosts(now);
	}

	/**
	 * Hosts compare the times that they send, so these have the precision of the wire.
	 */
	private Instant time() {
		return Instant.ofEpochMilli(this.scheduler.wallTime().toEpochMilli());
	}

	void onHosts(long now) {
		this.promises.onHosts(this.scheduler.lastAnnouncedAt(), time(), now);
		if (this.stopped) {
			this.promises.promiseForGood(time(), now);
		}
		this.scheduler.awaitConfirmations(this.promises.anyGiven());
	}

	/** Keeps the times in an announcement, which may be repeated or late. */
	void onAnnouncement(NodeId from, ShardAnnouncement announcement, long now) {
		Progress progress = announcement.content().progress();
		if (this.promises.onAnnouncement(from, announcement, now) && progress != null) {
			progress.shards().forEach((times) -> keep(new Known(times, from, progress.heldAt())));
		}
		Instant heldAt = (progress != null) ? progress.heldAt() : Instant.EPOCH;
		announcement.content().handed().forEach((times) -> keep(new Known(times, null, heldAt)));
	}

	private void keep(Known next) {
		this.known.merge(this.type.shards.get(next.of().shard()), next,
				(kept, same) -> next.replaces(kept) ? next : kept);
	}

	/** Renews what this host announces. Call it every few seconds. */
	void review(long now) {
		Instant time = time();
		checkLocks();
		this.promises.renew(time, now);
		this.scheduler.awaitConfirmations(this.promises.anyGiven());
		if (this.type.list() != null) {
			// an id that is listed later has missed nothing
			this.known.replaceAll((shard, known) -> shard.isListed() ? known : known.doneBy(time));
		}
	}

	/** Notes that the shards of this host have had no later holder until now. */
	void checkLocks() {
		if (this.type.shards.stream().filter(Shard::isOwned).allMatch((shard) -> shard.lock().isHeld())) {
			this.heldAt = time();
		}
	}

	/** This host starts no further run. Returns whether that is new. */
	boolean stop(long now) {
		if (this.stopped) {
			return false;
		}
		this.stopped = true;
		this.promises.promiseForGood(time(), now);
		return true;
	}

	/** Returns the part of the announcement for each peer. */
	Function<NodeId, Announced> announce() {
		this.announced = this.scheduler.lastAnnounced();
		List<ShardTimes> handed = new ArrayList<>();
		List<ShardTimes> held = new ArrayList<>();
		int room = this.maxBytes;
		int heldBytes = 0;
		for (Shard shard : this.type.shards) {
			if (shard.state instanceof HandingOver) {
				CronTimes times = Objects.requireNonNull(shard.times);
				if (times.bytes() <= room) {
					room -= times.bytes();
					handed.add(new ShardTimes(shard.number, times, this.range));
				}
			}
			else if (shard.isOwned() && this.promises.anyGiven()) {
				CronTimes times = this.scheduler.progressOf(shard);
				heldBytes += times.bytes();
				held.add(new ShardTimes(shard.number, times, this.range));
			}
		}
		boolean fits = heldBytes <= room;
		if (!fits) {
			this.promises.exclude(this.scheduler.lastAnnouncedAt());
		}
		return (peer) -> new Announced((this.peers.of(peer).listed() != null) ? handed : List.of(),
				new Progress(this.announced, this.promises.promiseTo(peer), this.heldAt, fits ? held : List.of()));
	}

	/** Lets the runs start that all hosts know, and returns whether others still wait. */
	boolean startConfirmedRuns(long now) {
		return this.scheduler.onConfirmed(this.promises.confirmed(this.announced, now));
	}

	/** Gives a shard that has been granted the times from which its ids continue. */
	void onGranted(Shard shard, long now) {
		Instant time = time();
		long former = shard.lock().formerToken();
		Known known = this.known.get(shard);
		CronTimes proven = (known != null) ? provenTimes(known, former, time, now) : null;
		long token = shard.lock().token();
		// even times without proof name runs that a host with a fast clock has done early
		CronTimes times = (proven != null) ? proven.heldUnder(token) : CronTimes.unknown(token, this.rules, time)
			.doneBy((known != null) ? known.of().times().until() : time);
		this.scheduler.onGranted(shard, times);
		if (proven != null) {
			countAsLost(proven.running());
			// a deployment has renamed, changed or removed the schedule
			countAsLost(proven.owed()
				.stream()
				.filter((runs) -> this.rules.stream().noneMatch((rule) -> rule.key().equals(runs.schedule())))
				.toList());
		}
		boolean isLast = proven != null && known != null && known.isLastOf(former);
		this.rules.stream()
			.filter((rule) -> proven == null || (!rule.isAnnounced() && !isLast))
			.forEach((rule) -> countDoubts(shard, rule, known, time));
	}

	private @Nullable CronTimes provenTimes(Known known, long former, Instant time, long now) {
		CronTimes times = known.of().times();
		if (known.of().range() != this.range) {
			return null;
		}
		if (known.isLastOf(former)) {
			return times;
		}
		NodeId holder = known.holder();
		boolean complete = (holder != null && former == times.token())
				? this.promises.knowsRunsOf(holder, known.heldAt(), time, now)
				: this.promises.knowsAllRuns(known.heldAt(), time, now);
		return (complete && !this.stopped)
				? times.without(this.rules.stream().filter((rule) -> !rule.isAnnounced()).map(RunRule::key).toList())
				: null;
	}

	/** Counts the runs of a schedule that a former holder may have left undone. */
	private void countDoubts(Shard shard, RunRule rule, @Nullable Known known, Instant time) {
		long former = shard.lock().formerToken();
		Instant since = time.minus(this.promises.length);
		if (known != null && (former == 0 || former == known.of().times().token())
				&& known.of().times().schedules().contains(rule.key())) {
			since = known.of().times().allDoneUntil();
		}
		else if (former == 0 && known == null && !this.promises.isAnyMissing(since)) {
			return;
		}
		Instant until = time.plus(CronTimes.CLOCK_DIFFERENCE);
		Instant due = rule.policy().due(RunRecord.first(since), time, until);
		int ids = Objects.requireNonNull(this.type.alwaysOn).idsOf(shard).size();
		if (ids > 0 && due != null && !due.isAfter(until)) {
			this.scheduler.onLost(ids, rule.method(), due);
		}
	}

	/** Whether each host that needs the last times of a shard has them, or never will. */
	boolean isComplete(Shard shard, List<NodeId> candidates) {
		return Objects.requireNonNull(shard.times).bytes() > this.maxBytes || this.peers.hosts()
			.all()
			.stream()
			.allMatch((peer) -> !mayBeNext(peer, shard, candidates) || this.peers.hasTimes(peer, shard));
	}

	/** Without a successor, it is open which host gets the shard. */
	private boolean mayBeNext(NodeId peer, Shard shard, List<NodeId> candidates) {
		return this.peers.of(peer).listed() != null && this.peers.hosts().isReachable(peer)
				&& ((shard.successor() != null) ? peer.equals(shard.successor())
						: candidates.isEmpty() || candidates.contains(peer));
	}

	/**
	 * This host gives up a shard. Unless a candidate has its times, the owed runs are
	 * lost.
	 */
	void onReleased(Shard shard, List<NodeId> candidates) {
		CronTimes times = Objects.requireNonNull(shard.times);
		keep(new Known(new ShardTimes(shard.number, times, this.range), null, this.heldAt));
		// the next holder of a lost shard counts its runs
		if (!shard.isAborting() && candidates.stream().noneMatch((peer) -> this.peers.hasTimes(peer, shard))) {
			countAsLost(times.owed());
		}
	}

	private void countAsLost(List<CronTimes.Runs> all) {
		all.forEach((runs) -> this.scheduler.onLost(runs.ids().size(), runs.schedule().split(" ", 2)[0], runs.due()));
	}

	/** The fields of {@link ShardAnnouncement.Listed} that concern cron runs. */
	record Announced(List<ShardTimes> handed, @Nullable Progress progress) {

		static final Announced NOTHING = new Announced(List.of(), null);

	}

	/**
	 * The times of a shard that this host has learned.
	 *
	 * @param holder the host that may start further runs; null if they are its last times
	 * @param heldAt a time at which no later holder existed
	 */
	private record Known(ShardTimes of, @Nullable NodeId holder, Instant heldAt) {

		boolean isLastOf(long token) {
			return this.holder == null && this.of.times().token() == token;
		}

		boolean replaces(Known other) {
			long token = this.of.times().token();
			return token >= other.of.times().token() && !other.isLastOf(token);
		}

		Known doneBy(Instant time) {
			return new Known(new ShardTimes(this.of.shard(), this.of.times().doneBy(time), this.of.range()),
					this.holder, this.heldAt);
		}

	}

}
