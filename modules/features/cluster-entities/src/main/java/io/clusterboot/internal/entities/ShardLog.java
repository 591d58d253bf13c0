package io.clusterboot.internal.entities;

import java.util.Objects;

import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import org.slf4j.event.Level;

/**
 * Logs what has happened to the shards and the runs of a type, in one line for each
 * burst.
 */
final class ShardLog {

	private static final long QUIET_MS = 1000;

	private final Notices notices;

	private EntityStatistics logged;

	private EntityStatistics last;

	private long changedAt = Long.MIN_VALUE;

	ShardLog(EntityStatistics initial, Notices notices) {
		this.notices = notices;
		this.logged = initial;
		this.last = initial;
	}

	/**
	 * Handles the present state.
	 * @param draining whether this host gives up all shards
	 * @return when to call it again for a burst that has not ended
	 */
	long update(EntityStatistics present, boolean draining, long now) {
		if (present.shardsMoved() != this.last.shardsMoved() || present.shardsLost() != this.last.shardsLost()
				|| (present.listed() != null && present.shards() != this.last.shards())) {
			this.changedAt = now;
		}
		this.last = present;
		boolean drained = draining && present.shards() == 0;
		if (!drained && now < this.changedAt + QUIET_MS) {
			return this.changedAt + QUIET_MS;
		}
		if (present.shardsMoved() > this.logged.shardsMoved()) {
			Loggers.ENTITIES.info("Shards released: {} of type {}, {}. This member now holds {} of {}",
					present.shardsMoved() - this.logged.shardsMoved(), present.type(),
					draining ? "to leave the cluster" : "for a rebalance", present.shards(), Shards.COUNT);
		}
		if (present.shardsLost() > this.logged.shardsLost()) {
			Loggers.ENTITIES
				.warn("Shards lost: {} of type {}. The leader did not renew their lease in time, or this process was paused or stops. "
						+ "Their entities were interrupted and discarded, and start again with their next call. Ids that are always on start at the next holder. "
						+ "Unsaved fields are lost. Check that there is a leader. To tolerate longer pauses, "
						+ "raise clusterboot.timeout-factor on all members",
						present.shardsLost() - this.logged.shardsLost(), present.type());
		}
		if (present.listed() != null && present.shards() != this.logged.shards()) {
			Loggers.ENTITIES.info("Entities that are always on: this member now has {} ids of type {}",
					present.listed().ids(), present.type());
		}
		if (present.runs() != null) {
			logRuns(present.type(), present.runs(), Objects.requireNonNull(this.logged.runs()));
		}
		this.logged = present;
		return Long.MAX_VALUE;
	}

	private void logRuns(String type, EntityStatistics.Runs present, EntityStatistics.Runs before) {
		if (present.lost().count() > before.lost().count()) {
			Loggers.ENTITIES.warn(
					"Cron runs may be lost: {} of type {}, such as {}. They may have begun on a member that has failed, or no member could take them over. "
							+ "They are not repeated, so check whether they have taken place",
					present.lost().count() - before.lost().count(), type, present.lost().example());
		}
		if (present.skipped().count() > before.skipped().count()) {
			this.notices.log(Level.WARN, "entities.runs-skipped", type, "Cron runs skipped: "
					+ (present.skipped().count() - before.skipped().count()) + " of type " + type + ", such as "
					+ present.skipped().example()
					+ ". They could not start before the next run was due, as their ids were moving, failing or waiting for their turn. "
					+ "If this persists, lengthen the schedule, or raise concurrentRuns in @ClusterEntity", null);
		}
	}

}
