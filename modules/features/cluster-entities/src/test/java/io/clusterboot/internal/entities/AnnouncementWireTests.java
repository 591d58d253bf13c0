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
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Listed;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Progress;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.Promise;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement.ShardTimes;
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
				List.of(new CronTimes.Runs(NIGHTLY, TIME.minusSeconds(1), Set.of(Long.MIN_VALUE, -1L, 0L, 7L)),
						new CronTimes.Runs(HOURLY, TIME.minusSeconds(2), Set.of(7L))),
				List.of());
		CronTimes running = new CronTimes(3, TIME.plusSeconds(1), Set.of(NIGHTLY), List.of(),
				List.of(new CronTimes.Runs(NIGHTLY, TIME, Set.of(8L))));
		Progress progress = new Progress(12, new Promise(TIME.minusSeconds(3), TIME.plusSeconds(20)),
				TIME.plusSeconds(2), List.of(new ShardTimes(0, running, 0)));
		ShardAnnouncement sent = announce(
				new Listed(true, shard(3), shard(200), List.of(new ShardTimes(Shards.COUNT - 1, owing, 64)), progress));
		assertThat(receive(sent)).isEqualTo(sent);
	}

	@Test
	void hostWithoutTimesDiffersFromOneWithoutAList() throws IOException {
		assertThat(receive(announce(NOTHING))).isEqualTo(announce(NOTHING));
		assertThat(receive(announce(null))).isEqualTo(announce(null));
	}

	@Test
	void timesOfAShardThatDoesNotExistAreLeftOut() throws IOException {
		CronTimes times = new CronTimes(3, TIME, Set.of(NIGHTLY), List.of(), List.of());
		ShardTimes valid = new ShardTimes(5, times, 0);
		Listed sent = handing(List.of(new ShardTimes(-1, times, 0), valid, new ShardTimes(Shards.COUNT, times, 0)));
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
		List<CronTimes.Runs> runs = keys.stream().map((key) -> new CronTimes.Runs(key, time, hashes)).toList();
		CronTimes times = new CronTimes(Long.MAX_VALUE, time, keys, runs, runs);
		Listed listed = handing(List.of(new ShardTimes(Shards.COUNT - 1, times, Integer.MAX_VALUE)));
		assertThat(sizeOf(listed) - sizeOf(NOTHING)).isPositive().isLessThanOrEqualTo(CronTimesSize.of(times));
	}

	private static Listed handing(List<ShardTimes> times) {
		return new Listed(false, new BitSet(), new BitSet(), times, null);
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
