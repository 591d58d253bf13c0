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
 * {@code docs/internals/wire.md}. This build writes version 2 of the format. A stored
 * checkpoint may also have entries of version 1, or only these.
 *
 * @param storedRuns the entries of version 1; empty if they only repeat those of version
 * 2
 * @param entries the entries of version 2
 * @param paused the keys of the pauses
 * @param damaged whether a part could not be read
 */
record LedgerText(List<StoredV1Run> storedRuns, List<LedgerEntry> entries, List<String> paused, boolean damaged) {

	private static final String VERSION_2 = "/2=";

	private static final int RADIX = Character.MAX_RADIX;

	/** The index is the form in the text. */
	private static final List<Progress> PROGRESS = List.of(Progress.ENDED, Progress.UNFINISHED, Progress.UNKNOWN);

	static LedgerText parse(String checkpoint) {
		List<StoredV1Run> runs = new ArrayList<>();
		List<String> texts = new ArrayList<>();
		String value = null;
		boolean damaged = false;
		for (String part : checkpoint.split(";", -1)) {
			StoredV1Run run = StoredV1Run.parse(part);
			if (part.startsWith(VERSION_2)) {
				value = part.substring(VERSION_2.length());
			}
			else if (run != null) {
				runs.add(run);
				texts.add(part);
			}
			else {
				damaged |= !part.isEmpty();
			}
		}
		try {
			return (value != null) ? parse(runs, digest(texts), value, damaged)
					: new LedgerText(runs, List.of(), List.of(), damaged);
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			return new LedgerText(runs, List.of(), List.of(), true);
		}
	}

	private static LedgerText parse(List<StoredV1Run> runs, String digest, String value, boolean damaged) {
		List<String> sections = List.of(value.split("\\|", -1));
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
		return new LedgerText(sections.get(0).equals(digest) ? List.of() : runs, entries, paused, damaged);
	}

	/** Version 2 begins with this digest of the entries of version 1 that it covers. */
	private static String digest(List<String> runs) {
		return LedgerEntry.digest(runs.stream().sorted().collect(Collectors.joining(";")));
	}

	static String format(Collection<LedgerEntry> entries, Collection<String> paused) {
		return VERSION_2 + digest(List.of()) + "|" + String.join(",", paused) + formatEntries(entries);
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
