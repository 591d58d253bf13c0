package io.clusterboot.internal.entities;

import java.time.Instant;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.google.protobuf.ByteString;
import io.clusterboot.internal.entities.protocol.CronTimes;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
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
		if (listed.behindSince() != null) {
			wire.setBehindSince(listed.behindSince().toEpochMilli());
		}
		listed.handed().forEach((handed) -> wire.addHanded(toWire(handed)));
		return wire.build();
	}

	private static ShardAnnouncement.Listed fromWire(EntityAnnouncement.Listed wire) {
		return new ShardAnnouncement.Listed(wire.getWorking(), shards(wire.getFailed()), shards(wire.getLent()),
				wire.hasBehindSince() ? Instant.ofEpochMilli(wire.getBehindSince()) : null,
				wire.getHandedList()
					.stream()
					.filter((times) -> times.getShard() >= 0 && times.getShard() < Shards.COUNT)
					.map(AnnouncementWire::fromWire)
					.toList());
	}

	private static EntityAnnouncement.CronTimes toWire(ShardAnnouncement.Handed handed) {
		CronTimes times = handed.times();
		EntityAnnouncement.CronTimes.Builder wire = EntityAnnouncement.CronTimes.newBuilder()
			.setShard(handed.shard())
			.setToken(times.token())
			.setUntil(times.until().toEpochMilli())
			.addAllSchedules(times.schedules())
			.setRange(handed.range());
		for (CronTimes.Owed runs : times.owed()) {
			wire.addOwed(EntityAnnouncement.Owed.newBuilder()
				.setSchedule(runs.schedule())
				.setDue(runs.due().toEpochMilli())
				.addAllIds(runs.ids()));
		}
		if (handed.sentToOneAt() != null) {
			wire.setSentToOneAt(handed.sentToOneAt().toEpochMilli());
		}
		return wire.build();
	}

	private static ShardAnnouncement.Handed fromWire(EntityAnnouncement.CronTimes wire) {
		List<CronTimes.Owed> owed = wire.getOwedList()
			.stream()
			.map((runs) -> new CronTimes.Owed(runs.getSchedule(), Instant.ofEpochMilli(runs.getDue()),
					new HashSet<>(runs.getIdsList())))
			.toList();
		return new ShardAnnouncement.Handed(wire.getShard(),
				new CronTimes(wire.getToken(), Instant.ofEpochMilli(wire.getUntil()),
						Set.copyOf(wire.getSchedulesList()), owed),
				wire.getRange(), wire.hasSentToOneAt() ? Instant.ofEpochMilli(wire.getSentToOneAt()) : null);
	}

	private static ByteString bits(BitSet shards) {
		return ByteString.copyFrom(shards.toByteArray());
	}

	private static BitSet shards(ByteString bits) {
		return BitSet.valueOf(bits.asReadOnlyByteBuffer()).get(0, Shards.COUNT);
	}

}
