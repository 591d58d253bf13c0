package io.clusterboot.internal.entities;

import java.time.Instant;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.google.protobuf.ByteString;
import io.clusterboot.internal.entities.protocol.CronTimes;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Progress;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Promise;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.ShardTimes;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.entities.v1.EntityAnnouncement;

/** Converts between the announcements of hosts and their messages on the wire. */
final class AnnouncementWire {

	private AnnouncementWire() {
	}

	static EntityAnnouncement toWire(String type, ShardAnnouncement announcement) {
		ShardAnnouncement.Content content = announcement.content();
		EntityAnnouncement.Builder wire = EntityAnnouncement.newBuilder()
			.setType(type)
			.setVersion(announcement.version())
			.setSeen(announcement.seen())
			.setUnconfirmed(announcement.unconfirmed())
			.setRefusing(content.refusing())
			.setHeld(bits(content.held()))
			.setOffered(bits(content.offered()))
			.setAccepted(bits(content.accepted()));
		if (content.listed() != null) {
			wire.setListed(toWire(content.listed()));
		}
		return wire.build();
	}

	static ShardAnnouncement fromWire(EntityAnnouncement wire) {
		return new ShardAnnouncement(wire.getVersion(), wire.getSeen(), wire.getUnconfirmed(),
				new ShardAnnouncement.Content(wire.getRefusing(), shards(wire.getHeld()), shards(wire.getOffered()),
						shards(wire.getAccepted()), wire.hasListed() ? fromWire(wire.getListed()) : null));
	}

	private static EntityAnnouncement.Listed toWire(ShardAnnouncement.Listed listed) {
		EntityAnnouncement.Listed.Builder wire = EntityAnnouncement.Listed.newBuilder()
			.setWorking(listed.working())
			.setFailed(bits(listed.failed()))
			.setLent(bits(listed.lent()));
		listed.handed().forEach((times) -> wire.addHanded(toWire(times)));
		Progress progress = listed.progress();
		if (progress != null) {
			wire.setProgress(EntityAnnouncement.Progress.newBuilder()
				.setNumber(progress.number())
				.setPromisedSince(progress.promise().since().toEpochMilli())
				.setPromisedUntil(progress.promise().until().toEpochMilli())
				.setHeldAt(progress.heldAt().toEpochMilli())
				.addAllShards(progress.shards().stream().map(AnnouncementWire::toWire).toList()));
		}
		return wire.build();
	}

	private static ShardAnnouncement.Listed fromWire(EntityAnnouncement.Listed wire) {
		return new ShardAnnouncement.Listed(wire.getWorking(), shards(wire.getFailed()), shards(wire.getLent()),
				timesFromWire(wire.getHandedList()), wire.hasProgress() ? fromWire(wire.getProgress()) : null);
	}

	private static Progress fromWire(EntityAnnouncement.Progress wire) {
		return new Progress(wire.getNumber(),
				new Promise(Instant.ofEpochMilli(wire.getPromisedSince()),
						Instant.ofEpochMilli(wire.getPromisedUntil())),
				Instant.ofEpochMilli(wire.getHeldAt()), timesFromWire(wire.getShardsList()));
	}

	private static EntityAnnouncement.CronTimes toWire(ShardTimes shard) {
		CronTimes times = shard.times();
		return EntityAnnouncement.CronTimes.newBuilder()
			.setShard(shard.shard())
			.setToken(times.token())
			.setUntil(times.until().toEpochMilli())
			.addAllSchedules(times.schedules())
			.addAllOwed(times.owed().stream().map(AnnouncementWire::toWire).toList())
			.addAllRunning(times.running().stream().map(AnnouncementWire::toWire).toList())
			.setRange(shard.range())
			.build();
	}

	private static List<ShardTimes> timesFromWire(List<EntityAnnouncement.CronTimes> all) {
		return all.stream()
			.filter((wire) -> wire.getShard() >= 0 && wire.getShard() < Shards.COUNT)
			.map((wire) -> new ShardTimes(wire.getShard(),
					new CronTimes(wire.getToken(), Instant.ofEpochMilli(wire.getUntil()),
							Set.copyOf(wire.getSchedulesList()), runsFromWire(wire.getOwedList()),
							runsFromWire(wire.getRunningList())),
					wire.getRange()))
			.toList();
	}

	private static EntityAnnouncement.CronRuns toWire(CronTimes.Runs runs) {
		return EntityAnnouncement.CronRuns.newBuilder()
			.setSchedule(runs.schedule())
			.setDue(runs.due().toEpochMilli())
			.addAllIds(runs.ids())
			.build();
	}

	private static List<CronTimes.Runs> runsFromWire(List<EntityAnnouncement.CronRuns> all) {
		return all.stream()
			.map((runs) -> new CronTimes.Runs(runs.getSchedule(), Instant.ofEpochMilli(runs.getDue()),
					new HashSet<>(runs.getIdsList())))
			.toList();
	}

	private static ByteString bits(BitSet shards) {
		return ByteString.copyFrom(shards.toByteArray());
	}

	private static BitSet shards(ByteString bits) {
		return BitSet.valueOf(bits.asReadOnlyByteBuffer()).get(0, Shards.COUNT);
	}

}
