package io.clusterboot.internal.spring.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;

import io.clusterboot.internal.jobs.schedule.CronPolicy;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import io.clusterboot.internal.jobs.schedule.RunRecord;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import org.junit.jupiter.api.Test;

import org.springframework.format.annotation.DurationFormat.Style;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.support.CronExpression;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the rules of schedules give the results of Spring's own classes. A failure
 * names the seed, which {@code -Dschedules.seed} repeats.
 */
class SpringEquivalenceTests {

	private final long seed = Long.getLong("schedules.seed", 1);

	private final Random random = new Random(this.seed);

	@Test
	void aDurationIsPrintedInTheCompositeStyle() {
		List<Duration> times = new ArrayList<>(List.of(Duration.ZERO, SchedulePolicy.LONGEST, Duration.ofNanos(-1)));
		while (times.size() < 5000) {
			Duration time = Duration.ZERO;
			for (ChronoUnit unit : EnumSet.range(ChronoUnit.NANOS, ChronoUnit.DAYS)) {
				time = time.plus(this.random.nextInt(3) == 0 ? this.random.nextInt(2000) : 0, unit);
			}
			times.add(this.random.nextInt(4) == 0 ? time.negated() : time);
		}
		for (Duration time : times) {
			assertThat(new IntervalPolicy(true, time, Duration.ZERO).describe()).as("%s, seed %d", time, this.seed)
				.isEqualTo("fixed rate " + DurationFormatterUtils.print(time, Style.COMPOSITE));
		}
	}

	@Test
	void anExpressionIsFrequentIfItsHoursEqualThoseOfHourly() {
		for (int i = 0; i < count(); i++) {
			SpringCron cron = new SpringCron(randomExpression());
			String[] fields = cron.toString().split("\\s+", -1);
			boolean frequent = fields[1].matches(".*[*/-].*") || fields[2].matches("(\\*|0/).*")
					|| CronExpression.parse("0 0 " + fields[2] + " * * *").equals(CronExpression.parse("@hourly"));
			assertThat(new CronPolicy(cron, ZoneOffset.UTC).frequent()).as("%s, seed %d", cron, this.seed)
				.isEqualTo(frequent);
		}
	}

	@Test
	void aFrequentExpressionIsDueAsInAZoneWithAFixedOffset() {
		for (int i = 0; i < count(); i++) {
			SpringCron cron = new SpringCron(randomExpression());
			ZoneOffset zone = ZoneOffset.ofTotalSeconds(900 * this.random.nextInt(-48, 56));
			Instant now = Instant.ofEpochMilli(this.random.nextLong(1_700_000_000_000L, 2_000_000_000_000L));
			ZonedDateTime next = cron.expression().next(now.atZone(zone));
			assertThat(new CronPolicy(cron, zone, true).due(RunRecord.first(now), now, now))
				.as("%s after %s, seed %d", cron, now, this.seed)
				.isEqualTo((next != null) ? next.toInstant() : null);
		}
	}

	private static int count() {
		int count = Integer.getInteger("schedules.count", 500);
		assertThat(count).as("schedules.count").isPositive();
		return count;
	}

	private String randomExpression() {
		if (this.random.nextInt(50) == 0) {
			return oneOf("@hourly", "@daily", "@weekly", "@monthly", "@yearly");
		}
		int hour = this.random.nextInt(22);
		return String.join(" ", oneOf("0", "59", "*", "10,40", "*/7"), oneOf("0", "0", "59", "30", "15,45", "*/20"),
				oneOf("*", "0-23", "0-23/1", "0-22", "1-23", "1/1", "0/2", "0-23/2", "0-22/2,1-23/2", "5,*",
						String.valueOf(hour), "0-" + hour + "," + (hour + 1) + "-23",
						"0-" + hour + "," + (hour + 2) + "-23"),
				oneOf("*", "?", "1", "13", "29", "31", "L", "L-3", "LW", "1W", "15W", "*/10"),
				oneOf("*", "*", "2", "DEC", "4,6", "*/5"),
				oneOf("*", "?", "*", "MON", "MON-FRI", "0", "5L", "FRI#2", "MON#5"));
	}

	private String oneOf(String... choices) {
		return choices[this.random.nextInt(choices.length)];
	}

}
