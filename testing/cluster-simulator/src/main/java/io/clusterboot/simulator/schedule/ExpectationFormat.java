package io.clusterboot.simulator.schedule;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.Function;

import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;

/**
 * Converts expectations from and to YAML. A new kind of expectation is registered here.
 */
final class ExpectationFormat {

	private static final String END = "end";

	private static final Map<String, Function<FieldReader, Expectation>> KINDS = kinds();

	private ExpectationFormat() {
	}

	private static Map<String, Function<FieldReader, Expectation>> kinds() {
		Map<String, Function<FieldReader, Expectation>> kinds = new LinkedHashMap<>();
		kinds.put("agreed", (entry) -> new StateExpectation.Agreed(entry.selector("agreed")));
		kinds.put("members", (entry) -> new StateExpectation.Members(entry.selector("members")));
		kinds.put("removed", (entry) -> new StateExpectation.Removed(entry.selector("removed")));
		kinds.put("stopped", (entry) -> new StateExpectation.Stopped(entry.selector("stopped")));
		kinds.put("unreachable", (entry) -> new StateExpectation.Unreachable(entry.selector("unreachable")));
		kinds.put("suspected", ExpectationFormat::suspected);
		kinds.put("clusters", (entry) -> new StateExpectation.Clusters(count(entry, "clusters")));
		kinds.put("primary", (entry) -> new StateExpectation.Primary(entry.selector("primary")));
		kinds.put("owned", (entry) -> new StateExpectation.Owned(entry.selector("owned")));
		kinds.put("reports-split", (entry) -> new StateExpectation.ReportsSplit(entry.selector("reports-split")));
		kinds.put("reports-other-database",
				(entry) -> new StateExpectation.ReportsOtherDatabase(entry.selector("reports-other-database")));
		kinds.put("idle", (entry) -> new StateExpectation.Idle(entry.selector("idle")));
		kinds.put("statuses",
				(entry) -> new StateExpectation.Statuses(
						new LinkedHashSet<>(
								entry.list("statuses", (text) -> FieldReader.choice(MemberStatus.class, text))),
						entry.selector("of")));
		kinds.put("never-unreachable",
				(entry) -> new IntervalExpectation.NeverUnreachable(entry.selector("never-unreachable"),
						entry.selector("seen-by", Selector.ALL)));
		kinds.put("never-downed", (entry) -> new IntervalExpectation.NeverDowned(entry.selector("never-downed")));
		kinds.put("downed", (entry) -> new IntervalExpectation.Downed(entry.selector("downed")));
		kinds.put("max-rejoins",
				(entry) -> new IntervalExpectation.MaxRejoins(count(entry, "max-rejoins"), entry.selector("of")));
		kinds.put("never-reports-unreachable", (entry) -> new IntervalExpectation.NeverReportsUnreachable(
				entry.selector("never-reports-unreachable")));
		kinds.put("max-detection-steps",
				(entry) -> new IntervalExpectation.MaxDetectionSteps(count(entry, "max-detection-steps"),
						entry.selector("of")));
		kinds.put("max-leaderless",
				(entry) -> new IntervalExpectation.MaxLeaderless(entry.nonNegativeMillis("max-leaderless")));
		kinds.put("max-ownerless",
				(entry) -> new IntervalExpectation.MaxOwnerless(entry.nonNegativeMillis("max-ownerless")));
		kinds.put("max-leader-changes",
				(entry) -> new IntervalExpectation.MaxLeaderChanges(count(entry, "max-leader-changes")));
		kinds.put("never-forms", (entry) -> new IntervalExpectation.NeverForms(entry.selector("never-forms")));
		kinds.put("max-out-of-service",
				(entry) -> new IntervalExpectation.MaxOutOfService(entry.nonNegativeMillis("max-out-of-service")));
		kinds.put("max-agreement-time",
				(entry) -> new IntervalExpectation.MaxAgreementTime(entry.nonNegativeMillis("max-agreement-time")));
		kinds.put("max-detection-time",
				(entry) -> new IntervalExpectation.MaxDetectionTime(entry.nonNegativeMillis("max-detection-time")));
		kinds.put("max-queue",
				(entry) -> new IntervalExpectation.MaxQueue(entry.read("max-queue", Quantities::bytes, null)));
		kinds.put("max-distinct-sizes",
				(entry) -> new IntervalExpectation.MaxDistinctSizes(count(entry, "max-distinct-sizes")));
		return kinds;
	}

	private static int count(FieldReader entry, String name) {
		return entry.read(name, FieldReader::number, null);
	}

	private static Expectation suspected(FieldReader entry) {
		Evidence evidence = entry.has("evidence")
				? entry.read("evidence", (text) -> FieldReader.choice(Evidence.class, text), null) : null;
		return new StateExpectation.Suspected(entry.selector("suspected"), evidence);
	}

	static TimedExpectation read(FieldReader entry) {
		Expectation expectation = entry.oneOf("expectation", KINDS);
		TimedExpectation expected;
		if (expectation instanceof StateExpectation) {
			expected = new TimedExpectation(expectation, entry.read("at", ExpectationFormat::moment, null),
					entry.nonNegativeMillis("within", 0), TimedExpectation.END);
		}
		else {
			expected = new TimedExpectation(expectation, entry.nonNegativeMillis("from", 0), 0,
					entry.read("until", ExpectationFormat::moment, TimedExpectation.END));
		}
		entry.rejectUnknownFields();
		return expected;
	}

	private static Long moment(String text) {
		if (text.equals(END)) {
			return TimedExpectation.END;
		}
		long millis = Quantities.millis(text);
		if (millis < 0) {
			throw new InvalidScheduleException("'" + text + "' must not be negative");
		}
		return millis;
	}

	static Map<String, Object> write(TimedExpectation expected) {
		Map<String, Object> fields = new LinkedHashMap<>();
		fields.put(expected.expectation().kind(), expected.expectation().value());
		fields.putAll(expected.expectation().details());
		if (expected.expectation() instanceof StateExpectation) {
			fields.put("at", moment(expected.at()));
			if (expected.within() > 0) {
				fields.put("within", Quantities.duration(expected.within()));
			}
			return fields;
		}
		if (expected.at() > 0) {
			fields.put("from", Quantities.duration(expected.at()));
		}
		if (expected.until() != TimedExpectation.END) {
			fields.put("until", Quantities.duration(expected.until()));
		}
		return fields;
	}

	private static String moment(long millis) {
		return (millis == TimedExpectation.END) ? END : Quantities.duration(millis);
	}

}
