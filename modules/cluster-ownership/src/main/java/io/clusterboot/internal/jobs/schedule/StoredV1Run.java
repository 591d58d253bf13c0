package io.clusterboot.internal.jobs.schedule;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;
import org.jspecify.annotations.Nullable;

/**
 * Reads an entry of a stored checkpoint in version 1 of the format:
 * {@code method[ cron expression][#number]=milliseconds[*]}. This build writes no such
 * entries, but what earlier releases have stored must stay readable.
 *
 * @param name all before the equals sign
 * @param time the last run. For a cron expression that has not run yet, the time at which
 * it first had an owner
 * @param unfinished whether the run has not ended, and is to be repeated
 */
record StoredV1Run(String name, Instant time, boolean unfinished) {

	private static final Pattern FORM = Pattern.compile("(.+)=(\\d{1,18})(\\*?)", Pattern.DOTALL);

	/** Six fields or a macro. The name of a Kotlin function may also contain spaces. */
	private static final Pattern CRON_NAME = Pattern.compile("(.+?) (@\\w+|\\S++(?: ++\\S++){5} *+)", Pattern.DOTALL);

	private static final Pattern NUMBER = Pattern.compile("#\\d+$");

	/** Returns null if the text has another form. */
	static @Nullable StoredV1Run parse(String text) {
		Matcher form = FORM.matcher(text);
		return form.matches() ? new StoredV1Run(form.group(1), Instant.ofEpochMilli(Long.parseLong(form.group(2))),
				!form.group(3).isEmpty()) : null;
	}

	/** Returns the names under which the schedules of a singleton are stored. */
	static Map<Schedule, String> names(List<Schedule> schedules) {
		List<Schedule> ordered = new ArrayList<>(schedules);
		ordered.sort(Comparator.comparingInt(StoredV1Run::orderOfScheduling));
		Map<String, Integer> counts = new HashMap<>();
		Map<Schedule, String> names = new HashMap<>();
		for (Schedule schedule : ordered) {
			String name = (schedule.policy() instanceof CronPolicy cron) ? schedule.method() + " " + cron.expression()
					: schedule.method();
			int number = counts.merge(name, 1, Integer::sum);
			names.put(schedule, (number == 1) ? name : name + "#" + number);
		}
		return names;
	}

	/** Spring schedules fixed rates, then fixed delays, then single runs. */
	private static int orderOfScheduling(Schedule schedule) {
		if (schedule.policy() instanceof IntervalPolicy interval) {
			return interval.fixedRate() ? 0 : 1;
		}
		return 2;
	}

	boolean isCron() {
		return CRON_NAME.matcher(this.name).matches();
	}

	String method() {
		Matcher cron = CRON_NAME.matcher(this.name);
		return cron.matches() ? cron.group(1) : NUMBER.matcher(this.name).replaceFirst("");
	}

	Progress progress() {
		return this.unfinished ? Progress.UNFINISHED : Progress.UNKNOWN;
	}

}
