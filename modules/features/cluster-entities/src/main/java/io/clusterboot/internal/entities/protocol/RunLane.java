package io.clusterboot.internal.entities.protocol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Lets the runs that share a limit take turns. Each schedule has its own queues, so a
 * frequent run does not wait until all ids have had their nightly one. Ids that keep
 * failing may hang each time, so they get only half of the room.
 * <p>
 * Long runs must not stall a frequent schedule. While such a schedule has no run, one
 * place stays free for it, up to half of all places.
 */
final class RunLane {

	private final int limit;

	private final int failingLimit;

	/** The first one that is not empty is next. */
	private final Deque<Set<ScheduledRun>> queues = new ArrayDeque<>();

	/** The runs whose turn came while their sound id was busy. They go first. */
	private final Set<ScheduledRun> deferred = new LinkedHashSet<>();

	/** Those of the frequent schedules. */
	private final List<Share> frequent = new ArrayList<>();

	private int waiting;

	private int admitted;

	private int failing;

	/**
	 * Creates a lane.
	 * @param threads how many calls and runs of a type have a thread
	 */
	RunLane(int limit, int threads) {
		this.limit = limit;
		this.failingLimit = (Math.min(limit, threads) + 1) / 2;
	}

	boolean hasLimit() {
		return this.limit < Integer.MAX_VALUE;
	}

	Share newShare(RunRule rule) {
		Share share = new Share(rule.isFrequent());
		this.queues.add(share.sound);
		this.queues.add(share.failing);
		if (share.isFrequent) {
			this.frequent.add(share);
		}
		return share;
	}

	void add(ScheduledRun run, boolean hasHadTurn) {
		((hasHadTurn && !run.failing) ? this.deferred : queueOf(run)).add(run);
		run.state = ScheduledRun.State.QUEUED;
		this.waiting++;
		run.schedule.share().waiting++;
	}

	/** Returns the run whose turn it is; null if there is none, or no room. */
	@Nullable ScheduledRun next() {
		if (this.waiting == 0 || this.admitted >= this.limit || (commonRoom() <= 0
				&& this.frequent.stream().noneMatch((share) -> share.hasPlace() && share.waiting > 0))) {
			return null;
		}
		for (ScheduledRun run : this.deferred) {
			if (roomFor(run) > 0) {
				return run;
			}
		}
		for (int i = 0; i < this.queues.size(); i++) {
			Set<ScheduledRun> queue = this.queues.removeFirst();
			this.queues.addLast(queue);
			ScheduledRun first = queue.isEmpty() ? null : queue.iterator().next();
			if (first != null && roomFor(first) > 0 && (!first.failing || this.failing < this.failingLimit)
					&& !mustWait(first)) {
				return first;
			}
		}
		return null;
	}

	/** A crash costs the runs that are announced, so no more are than can start. */
	private boolean mustWait(ScheduledRun run) {
		return run.needsAnnouncement() && run.schedule.unconfirmed().size() >= roomFor(run);
	}

	private int roomFor(ScheduledRun run) {
		return run.schedule.share().hasPlace() ? this.limit - this.admitted : commonRoom();
	}

	/** Returns the free places that no schedule keeps. */
	private int commonRoom() {
		int kept = 0;
		for (Share share : this.frequent) {
			kept += share.hasPlace() ? 1 : 0;
		}
		return this.limit - this.admitted - Math.min(kept, this.limit / 2);
	}

	void admit(ScheduledRun run) {
		remove(run);
		run.state = ScheduledRun.State.ADMITTED;
		count(run, 1);
	}

	/** The caller sets the next state of the run. */
	void remove(ScheduledRun run) {
		if (run.state == ScheduledRun.State.ADMITTED) {
			count(run, -1);
		}
		else if (run.state == ScheduledRun.State.QUEUED) {
			this.deferred.remove(run);
			queueOf(run).remove(run);
			this.waiting--;
			run.schedule.share().waiting--;
		}
	}

	private void count(ScheduledRun run, int change) {
		this.admitted += change;
		run.schedule.share().admitted += change;
		this.failing += run.failing ? change : 0;
	}

	private static Set<ScheduledRun> queueOf(ScheduledRun run) {
		return run.failing ? run.schedule.share().failing : run.schedule.share().sound;
	}

	/** The runs of one schedule in a lane. */
	static final class Share {

		private final Set<ScheduledRun> sound = new LinkedHashSet<>();

		private final Set<ScheduledRun> failing = new LinkedHashSet<>();

		private final boolean isFrequent;

		private int waiting;

		private int admitted;

		private Share(boolean isFrequent) {
			this.isFrequent = isFrequent;
		}

		/** Whether a place is kept for its next run. */
		private boolean hasPlace() {
			return this.isFrequent && this.admitted == 0;
		}

	}

}
