package io.clusterboot.internal.entities.protocol;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Handed;
import io.clusterboot.internal.jobs.schedule.RunRecord;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * Passes the {@link CronTimes} of shards from one holder to the next. The holder sends
 * them when its instances have ended, and releases the shard when they are confirmed.
 * <p>
 * A host that held the shard in between may have started the same runs, <b>so the next
 * holder uses the times only with proof that there was none:</b>
 * <ul>
 * <li>The leader names the token of the last holder in its grant.</li>
 * <li>A new leader names none. Then the times must have gone to this host alone, less
 * than {@link CronTimes#CLOCK_DIFFERENCE} ago, as a holder without them starts no run
 * within that time.</li>
 * </ul>
 * Without proof, it leaves out the runs that are in doubt, and counts them as lost.
 */
final class CronHandOver {

	/** How long a shard waits until its next holder has its times. */
	static final PeerWait CONFIRMATION = PeerWait.NEWS;

	/** A host announces the runs that have not ended this long after they were due. */
	private static final PeerWait BEHIND = PeerWait.NEWS;

	private final HostedType type;

	private final RunScheduler scheduler;

	private final List<RunRule> rules;

	private final PeerHosts peers;

	private final Timing timing;

	/** The size of the range; 0 without one. The ids of another size cover other data. */
	private final int range;

	/** The room for times in an announcement. */
	private final int maxBytes;

	/** For each shard of another host, the last times that have arrived. */
	private final Map<Shard, Received> received = new HashMap<>();

	/** For each shard, after which time this host knows nothing of its runs. */
	private final Map<Shard, Instant> doubts = new HashMap<>();

	/** The shards that wait for a confirmation, and when they began to. */
	private final Map<Shard, Instant> handing = new LinkedHashMap<>();

	private @Nullable Instant behindSince;

	CronHandOver(HostedType type, PeerHosts peers, Timing timing, int range, int maxBytes) {
		this.type = type;
		this.scheduler = Objects.requireNonNull(type.scheduler);
		this.rules = this.scheduler.cronRules();
		this.peers = peers;
		this.timing = timing;
		this.range = range;
		this.maxBytes = maxBytes;
	}

	/** Keeps the times in an announcement, which may be repeated or late. */
	void onHanded(List<Handed> all, long now) {
		for (Handed handed : all) {
			Shard shard = this.type.shards.get(handed.shard());
			Received known = this.received.get(shard);
			if (!shard.isOwned() && (known == null || handed.times().token() > known.handed().times().token())) {
				this.received.put(shard, new Received(handed, now));
				this.doubts.put(shard, handed.times().allDoneUntil());
			}
		}
	}

	/**
	 * Notes which runs would be in doubt if the holders failed. Call it every few
	 * seconds.
	 */
	void review(long now) {
		Instant time = this.scheduler.wallTime();
		Instant oldest = this.scheduler.oldestOpen();
		this.behindSince = (oldest != null && oldest.plusMillis(BEHIND.baseMs()).isBefore(time)) ? oldest : null;
		// a holder that has failed counts as reachable for a while, and announces late
		long unnoticed = this.timing.leases().failover() + 2 * this.timing.of(BEHIND);
		for (Shard shard : this.type.shards) {
			if (this.type.list() != null && !shard.isListed()) {
				// an id that is listed later has missed nothing
				this.doubts.remove(shard);
				continue;
			}
			NodeId holder = shard.isOwned() ? null : this.peers.holder(shard.number);
			Received known = this.received.get(shard);
			if (holder != null && (known == null || now > known.at() + unnoticed)) {
				ShardAnnouncement.Listed listed = this.peers.of(holder).listed();
				Instant behind = (listed != null) ? listed.behindSince() : null;
				Instant recent = time.minusMillis(unnoticed);
				this.doubts.put(shard, (behind != null && behind.isBefore(recent)) ? behind.minusMillis(1) : recent);
			}
		}
	}

	/** Returns when the oldest run of this host was due that is late; null for none. */
	@Nullable Instant behindSince() {
		return this.behindSince;
	}

	/** Whether the holder of a shard has just sent its times to this host alone. */
	boolean isOnItsWay(Shard shard, long now) {
		Received known = this.received.get(shard);
		return known != null && known.handed().sentToOneAt() != null && now < known.at() + this.timing.of(CONFIRMATION);
	}

	/** Gives a shard that has been granted the times from which its ids continue. */
	void onGranted(Shard shard, long now) {
		Instant time = this.scheduler.wallTime();
		long token = shard.lock().token();
		CronTimes proven = provenTimes(shard, time, now);
		Instant doubt = this.doubts.remove(shard);
		this.received.remove(shard);
		CronTimes times = (proven != null) ? proven.heldUnder(token) : CronTimes.unknown(token, this.rules, time);
		shard.times = times;
		int ids = Objects.requireNonNull(this.type.alwaysOn).idsOf(shard).size();
		if (proven != null) {
			// a deployment has renamed, changed or removed the schedule
			countAsLost(proven.owed()
				.stream()
				.filter((runs) -> this.rules.stream().noneMatch((rule) -> rule.key().equals(runs.schedule())))
				.toList());
		}
		else if (doubt != null && ids > 0) {
			for (RunRule rule : this.rules) {
				Instant due = rule.policy().due(RunRecord.first(doubt), time, times.until());
				if (due != null && !due.isAfter(times.until())) {
					this.scheduler.onLost(ids, rule.method(), due);
				}
			}
		}
	}

	private @Nullable CronTimes provenTimes(Shard shard, Instant time, long now) {
		long former = shard.lock().formerToken();
		if (shard.times != null && shard.times.token() == former) {
			// this host was the last holder
			return shard.times;
		}
		Received known = this.received.get(shard);
		if (known == null || known.handed().range() != this.range) {
			return null;
		}
		// the holder releases after the arrival, or else long after it has sent them
		Instant sentAt = known.handed().sentToOneAt();
		boolean recent = sentAt != null && now < known.at() + CronTimes.CLOCK_DIFFERENCE.toMillis()
				&& time.isBefore(sentAt.plus(CronTimes.CLOCK_DIFFERENCE));
		CronTimes times = known.handed().times();
		return ((former != 0) ? former == times.token() : recent) ? times : null;
	}

	/** The instances of a shard have ended, and its last times go out from now on. */
	void begin(Shard shard) {
		this.handing.put(shard, this.scheduler.wallTime());
	}

	/**
	 * Returns the times that a peer must get, as far as they fit into an announcement.
	 */
	List<Handed> timesFor(NodeId peer, List<NodeId> candidates) {
		List<Handed> all = new ArrayList<>();
		int room = this.maxBytes;
		for (Map.Entry<Shard, Instant> entry : this.handing.entrySet()) {
			Shard shard = entry.getKey();
			CronTimes times = Objects.requireNonNull(shard.times);
			if (times.bytes() <= room && isRecipient(peer, shard, candidates)) {
				room -= times.bytes();
				all.add(new Handed(shard.number, times, this.range,
						(shard.successor != null) ? entry.getValue() : null));
			}
		}
		return all;
	}

	/** Without a successor, it is open which host gets the shard. */
	private boolean isRecipient(NodeId peer, Shard shard, List<NodeId> candidates) {
		Hosts hosts = this.peers.hosts();
		return this.peers.of(peer).listed() != null && hosts.isReachable(peer)
				&& ((shard.successor != null) ? peer.equals(shard.successor) && this.peers.hasAccepted(peer, shard)
						: candidates.isEmpty() || candidates.contains(peer));
	}

	/** Whether each host that needs the times of a shard has them, or never gets them. */
	boolean isComplete(Shard shard, List<NodeId> candidates) {
		return Objects.requireNonNull(shard.times).bytes() > this.maxBytes || this.peers.hosts()
			.all()
			.stream()
			.allMatch((peer) -> !isRecipient(peer, shard, candidates) || this.peers.hasTimes(peer, shard));
	}

	/**
	 * This host gives up a shard. Unless a candidate has its times, the owed runs are
	 * lost.
	 */
	void onReleased(Shard shard, List<NodeId> candidates) {
		CronTimes times = Objects.requireNonNull(shard.times);
		this.doubts.put(shard, times.allDoneUntil());
		this.handing.remove(shard);
		// the next holder of a lost shard counts its runs
		if (shard.state != Shard.State.ABORTING
				&& candidates.stream().noneMatch((peer) -> this.peers.hasTimes(peer, shard))) {
			countAsLost(times.owed());
		}
	}

	private void countAsLost(List<CronTimes.Owed> owed) {
		owed.forEach((runs) -> this.scheduler.onLost(runs.ids().size(), runs.schedule().split(" ", 2)[0], runs.due()));
	}

	private record Received(Handed handed, long at) {
	}

}
