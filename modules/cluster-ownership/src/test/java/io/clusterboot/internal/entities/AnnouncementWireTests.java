package io.clusterboot.internal.entities;

import java.io.IOException;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.clusterboot.internal.entities.protocol.CronTimes;
import io.clusterboot.internal.entities.protocol.CronTimesSize;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Content;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Handed;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Listed;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.entities.v1.EntityAnnouncement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link AnnouncementWire}. */
class AnnouncementWireTests {

	private static final Instant TIME = Instant.parse("2030-01-10T02:00:00.123Z");

	private static final String NIGHTLY = "bill cron 0 0 2 * * * Europe/Vienna";

	private static final String HOURLY = "prüfe cron 0 0 * * * * UTC";

	private static final Listed NOTHING = handing(List.of());

	@Test
	void timesSurviveTheWire() throws IOException {
		CronTimes owing = new CronTimes(Long.MAX_VALUE, TIME, Set.of(NIGHTLY, HOURLY),
				List.of(new CronTimes.Owed(NIGHTLY, TIME.minusSeconds(1), Set.of(Long.MIN_VALUE, -1L, 0L, 7L)),
						new CronTimes.Owed(HOURLY, TIME.minusSeconds(2), Set.of(7L))));
		CronTimes done = new CronTimes(3, TIME.plusSeconds(1), Set.of(NIGHTLY), List.of());
		ShardAnnouncement sent = announce(new Listed(true, shard(3), shard(200), TIME.minusSeconds(3),
				List.of(new Handed(Shards.COUNT - 1, owing, 64, TIME.plusSeconds(2)), new Handed(0, done, 0, null))));
		assertThat(receive(sent)).isEqualTo(sent);
	}

	@Test
	void hostWithoutTimesDiffersFromOneWithoutAList() throws IOException {
		assertThat(receive(announce(NOTHING))).isEqualTo(announce(NOTHING));
		assertThat(receive(announce(null))).isEqualTo(announce(null));
	}

	@Test
	void timesOfAShardThatDoesNotExistAreLeftOut() throws IOException {
		CronTimes times = new CronTimes(3, TIME, Set.of(NIGHTLY), List.of());
		Handed valid = new Handed(5, times, 0, null);
		Listed sent = handing(List.of(new Handed(-1, times, 0, null), valid, new Handed(Shards.COUNT, times, 0, null)));
		assertThat(receive(announce(sent)).content().listed().handed()).containsExactly(valid);
	}

	@ParameterizedTest(name = "{0} schedules of {1} characters, each owed to {2} ids")
	@CsvSource({ "0, 0, 0", "1, 1, 1", "50, 1, 1", "3, 1000, 1", "2, 40, 100000" })
	void plannedSizeBoundsTheSizeOnTheWire(int schedules, int length, int ids) {
		// these values have the longest encodings
		Instant time = Instant.ofEpochMilli(Long.MAX_VALUE);
		Set<String> keys = IntStream.range(0, schedules)
			.mapToObj((number) -> number + "請".repeat(length))
			.collect(Collectors.toSet());
		Set<Long> hashes = LongStream.range(-ids, 0).boxed().collect(Collectors.toSet());
		CronTimes times = new CronTimes(Long.MAX_VALUE, time, keys,
				keys.stream().map((key) -> new CronTimes.Owed(key, time, hashes)).toList());
		Listed listed = handing(List.of(new Handed(Shards.COUNT - 1, times, Integer.MAX_VALUE, time)));
		assertThat(sizeOf(listed) - sizeOf(NOTHING)).isPositive().isLessThanOrEqualTo(CronTimesSize.of(times));
	}

	private static Listed handing(List<Handed> times) {
		return new Listed(false, new BitSet(), new BitSet(), null, times);
	}

	private static int sizeOf(Listed listed) {
		return AnnouncementWire.toWire("Tenant", announce(listed)).getSerializedSize();
	}

	private static ShardAnnouncement receive(ShardAnnouncement sent) throws IOException {
		byte[] bytes = AnnouncementWire.toWire("Tenant", sent).toByteArray();
		return AnnouncementWire.fromWire(EntityAnnouncement.parseFrom(bytes));
	}

	private static ShardAnnouncement announce(Listed listed) {
		return new ShardAnnouncement(9, 4, true,
				new Content(true, shard(Shards.COUNT - 1), shard(0), shard(17), listed));
	}

	private static BitSet shard(int number) {
		BitSet shards = new BitSet();
		shards.set(number);
		return shards;
	}

}
