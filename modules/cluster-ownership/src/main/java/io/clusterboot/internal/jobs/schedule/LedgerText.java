package io.clusterboot.internal.jobs.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

import io.clusterboot.internal.jobs.schedule.RunRecord.Progress;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoint of a singleton with jobs, as described in
 * {@code docs/internals/wire.md}. It has the entries of the first release, and one more
 * that this release passes on unread.
 *
 * @param released the entries in the released form
 * @param releasedChanged whether a member of the first release has written them last, or
 * they are all that there is
 * @param entries the entries in the present form
 * @param paused the keys of the pauses
 * @param damaged whether a part could not be read
 */
record LedgerText(List<ReleasedRun> released, boolean releasedChanged, List<LedgerEntry> entries, List<String> paused,
		boolean damaged) {

	/** A member of the first release runs no job of a singleton with a longer text. */
	static final int RELEASED_LIMIT = 4000;

	/** Such a member adds an entry for each schedule that it finds none for. */
	private static final int RELEASED_RESERVE = 500;

	private static final String PRESENT = "/2=";

	private static final int RADIX = Character.MAX_RADIX;

	/** The index is the form in the text. */
	private static final List<Progress> PROGRESS = List.of(Progress.ENDED, Progress.UNFINISHED, Progress.UNKNOWN);

	static LedgerText parse(String checkpoint) {
		List<ReleasedRun> released = new ArrayList<>();
		String present = null;
		boolean damaged = false;
		for (String part : checkpoint.split(";", -1)) {
			ReleasedRun run = ReleasedRun.parse(part);
			if (part.startsWith(PRESENT)) {
				present = part.substring(PRESENT.length());
			}
			else if (run != null) {
				released.add(run);
			}
			else {
				damaged |= !part.isEmpty();
			}
		}
		try {
			return (present != null) ? parse(released, present, damaged)
					: new LedgerText(released, true, List.of(), List.of(), damaged);
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			return new LedgerText(released, true, List.of(), List.of(), true);
		}
	}

	private static LedgerText parse(List<ReleasedRun> released, String present, boolean damaged) {
		List<String> sections = List.of(present.split("\\|", -1));
		List<LedgerEntry> entries = new ArrayList<>();
		for (String section : sections.subList(2, sections.size())) {
			List<String> groups = List.of(section.split("/", -1));
			String[] head = groups.get(0).split(",", -1);
			for (String group : groups.subList(1, groups.size())) {
				List<String> fields = List.of(group.split(",", -1));
				RunRecord record = new RunRecord(instant(head[3]), optionalInstant(fields.get(0)),
						PROGRESS.get(Integer.parseInt(fields.get(1))));
				for (String bean : fields.subList(2, fields.size())) {
					LedgerEntry entry = new LedgerEntry(head[0], bean, head[1],
							Duration.ofMillis(Long.parseLong(head[2], RADIX)), record);
					entry.goneAt = optionalInstant(head[4]);
					entries.add(entry);
				}
			}
		}
		List<String> paused = sections.get(1).isEmpty() ? List.of() : List.of(sections.get(1).split(",", -1));
		boolean changed = !sections.get(0).equals(LedgerEntry.digest(format(released)));
		return new LedgerText(released, changed, entries, paused, damaged);
	}

	/**
	 * Returns a checkpoint. If the first release may be the next owner and can run the
	 * schedules, the present form gives way as far as necessary.
	 * @param released null if there are too many schedules for the released form
	 */
	static String format(@Nullable List<ReleasedRun> released, Collection<LedgerEntry> entries,
			Collection<String> paused, NextOwner next) {
		String pauses = "|" + String.join(",", paused);
		String old = (released != null) ? format(released) : "";
		if (released == null || old.length() > RELEASED_LIMIT) {
			return PRESENT + LedgerEntry.digest("") + pauses + formatEntries(entries);
		}
		String head = old.isEmpty() ? PRESENT : old + ";" + PRESENT;
		String both = head + LedgerEntry.digest(old) + pauses + formatEntries(entries);
		if (next == NextOwner.PRESENT_BUILD || both.length() <= RELEASED_LIMIT - RELEASED_RESERVE) {
			return both;
		}
		return (paused.isEmpty() || head.length() + pauses.length() > RELEASED_LIMIT) ? old : head + pauses;
	}

	private static String format(List<ReleasedRun> released) {
		return released.stream().map(ReleasedRun::format).sorted().collect(Collectors.joining(";"));
	}

	/** The beans of one method mostly have the same record, which then stands once. */
	private static String formatEntries(Collection<LedgerEntry> entries) {
		Map<Head, Map<Last, StringJoiner>> sections = new LinkedHashMap<>();
		for (LedgerEntry entry : entries) {
			RunRecord record = entry.record;
			sections
				.computeIfAbsent(new Head(entry.method, entry.definition, entry.interval, record.since(), entry.goneAt),
						(head) -> new LinkedHashMap<>())
				.computeIfAbsent(new Last(record.last(), record.progress()), (last) -> new StringJoiner(","))
				.add(entry.bean);
		}
		StringBuilder text = new StringBuilder();
		sections.forEach((head, groups) -> {
			text.append('|')
				.append(String.join(",", head.method(), head.definition(),
						Long.toString(head.interval().toMillis(), RADIX), format(head.since()), format(head.goneAt())));
			groups.forEach((last, beans) -> text.append('/')
				.append(String.join(",", format(last.time()), String.valueOf(PROGRESS.indexOf(last.progress())),
						beans.toString())));
		});
		return text.toString();
	}

	private static String format(@Nullable Instant time) {
		return (time != null) ? Long.toString(time.toEpochMilli(), RADIX) : "";
	}

	private static Instant instant(String text) {
		return Instant.ofEpochMilli(Long.parseLong(text, RADIX));
	}

	private static @Nullable Instant optionalInstant(String text) {
		return text.isEmpty() ? null : instant(text);
	}

	private record Head(String method, String definition, Duration interval, Instant since, @Nullable Instant goneAt) {
	}

	private record Last(@Nullable Instant time, Progress progress) {
	}

}
