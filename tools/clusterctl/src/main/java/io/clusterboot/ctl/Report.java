package io.clusterboot.ctl;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.clusterboot.internal.logging.EvidenceText;
import io.clusterboot.internal.logging.Printable;

/** Reads and formats the answers of the endpoint. */
final class Report {

	/** The number of locks that the endpoint lists at most. */
	static final int MAX_LOCKS = 100;

	/** What the endpoint answers in place of a value that the caller may not see. */
	static final String HIDDEN = "****** (see management.endpoint.cluster.show-values)";

	private Report() {
	}

	/**
	 * Returns a field as it is printed; "-" if it is absent or empty.
	 */
	static String text(JsonObject object, String field) {
		JsonElement value = object.get(field);
		List<JsonElement> values = (value instanceof JsonArray array) ? array.asList()
				: (value == null || value.isJsonNull()) ? List.of() : List.of(value);
		String text = values.stream().map(JsonElement::getAsString).collect(Collectors.joining(", "));
		return text.isEmpty() ? "-" : Printable.of(text);
	}

	static List<JsonObject> list(JsonObject object, String field) {
		if (!(object.get(field) instanceof JsonArray array)) {
			throw new CommandException(CommandException.NO_ANSWER,
					"The answer has no '" + field + "'. Check that the URL is that of the cluster endpoint");
		}
		return array.asList().stream().map(JsonElement::getAsJsonObject).toList();
	}

	/** Returns whether a leader has listed the owners of "singletons" or "locks". */
	static boolean knowsOwners(JsonObject cluster, String field) {
		return cluster.get(field) instanceof JsonArray;
	}

	/** Returns the lines of a table with one column for each field. */
	static List<String> table(List<JsonObject> rows, String... fields) {
		String[] lines = new String[rows.size() + 1];
		Arrays.fill(lines, "");
		for (String field : fields) {
			List<String> cells = new ArrayList<>(List.of(field.replaceAll("(?=[A-Z])", "-").toUpperCase(Locale.ROOT)));
			rows.forEach((row) -> cells.add(text(row, field)));
			int width = cells.stream().mapToInt(String::length).max().orElse(0) + 2;
			for (int i = 0; i < lines.length; i++) {
				lines[i] += cells.get(i) + " ".repeat(width - cells.get(i).length());
			}
		}
		return Stream.of(lines).map(String::stripTrailing).toList();
	}

	static String line(JsonObject entry) {
		return Instant.parse(text(entry, "time")).truncatedTo(ChronoUnit.SECONDS) + "  " + text(entry, "message");
	}

	static long up(JsonObject cluster) {
		return list(cluster, "members").stream()
			.filter((member) -> text(member, "status").equals("UP") && member.get("reachable").getAsBoolean())
			.count();
	}

	static boolean isStandby(JsonObject member) {
		return member.get("metadata") instanceof JsonObject metadata
				&& text(metadata, "clusterboot.standby").equals("true");
	}

	/** Returns the row of a node in the table of {@code status}. */
	static JsonObject summary(JsonObject cluster) {
		JsonObject summary = new JsonObject();
		summary.addProperty("members", list(cluster, "members").size());
		summary.addProperty("up", up(cluster));
		summary.addProperty("standby", list(cluster, "members").stream().filter(Report::isStandby).count());
		for (String field : List.of("address", "status")) {
			summary.add(field, cluster.getAsJsonObject("self").get(field));
		}
		for (String field : List.of("name", "clusterId", "leader", "primary", "agreed", "keysDelay")) {
			summary.add(field, cluster.get(field));
		}
		return summary;
	}

	/** Returns why jobs and locks wait although there is a leader, if they do. */
	static Optional<String> keysWaitReason(JsonObject cluster) {
		return Optional.of(text(cluster, "keysWaitReason")).filter((reason) -> !reason.equals("-"));
	}

	/** Returns what needs attention, according to the answers of some nodes. */
	static Set<String> problems(List<JsonObject> clusters) {
		Set<String> problems = new LinkedHashSet<>();
		for (JsonObject cluster : clusters) {
			String self = text(cluster.getAsJsonObject("self"), "address");
			String reasons = text(cluster, "blockedBy").equals("-") ? "" : ": " + text(cluster, "blockedBy");
			if (text(cluster, "clusterId").equals("-")) {
				problems.add(self + " is not a member" + reasons);
			}
			else if (text(cluster, "leader").equals("-")) {
				problems.add("The group of " + self + " has no leader" + reasons);
			}
			if (cluster.has("problems")) {
				list(cluster, "problems").forEach((problem) -> problems.add(describeProblem(problem)));
			}
			keysWaitReason(cluster)
				.ifPresent((reason) -> problems.add("In the group of " + text(cluster, "leader") + ": " + reason));
			list(cluster, "unreachable").forEach((report) -> problems.add(text(report, "member") + " is unreachable: "
					+ EvidenceText.of(text(report, "evidence"), text(report, "observedBy"))));
			if (cluster.has("uncallable")) {
				list(cluster, "uncallable").forEach((report) -> problems.add(self + " cannot connect to "
						+ text(report, "member") + ", although that member is reachable: " + text(report, "cause")));
			}
			list(cluster, "foreignClusters").forEach((other) -> problems.add("There is another cluster of this name at "
					+ text(other, "contact") + ", with id " + text(other, "clusterId")));
		}
		if (distinct(clusters, "clusterId") > 1) {
			problems.add("These members are in " + distinct(clusters, "clusterId") + " clusters");
		}
		else if (distinct(clusters, "leader") > 1) {
			problems.add("These members have " + distinct(clusters, "leader") + " leaders");
		}
		return problems;
	}

	private static String describeProblem(JsonObject problem) {
		String message = text(problem, "message");
		return text(problem, "member") + ": " + (message.equals(HIDDEN) ? text(problem, "type") + ": " : "") + message;
	}

	/** Conflicts do not fail the status, so that a script can deploy their remedy. */
	static List<String> nameConflicts(List<JsonObject> clusters) {
		return clusters.stream()
			.filter((cluster) -> cluster.get("nameConflicts") instanceof JsonArray)
			.flatMap((cluster) -> cluster.getAsJsonArray("nameConflicts").asList().stream())
			.map((conflict) -> Printable.of(conflict.getAsString()))
			.distinct()
			.toList();
	}

	/**
	 * Returns the seed nodes whose votes are missing or have expired. They do not affect
	 * the exit code, as a seed node may be stopped on purpose.
	 */
	static Set<String> voterProblems(List<JsonObject> clusters) {
		Set<String> problems = new LinkedHashSet<>();
		for (JsonObject cluster : clusters) {
			String leader = text(cluster, "leader");
			String group = leader.equals("-") ? text(cluster.getAsJsonObject("self"), "address") : leader;
			absentVoters(cluster, "voters").forEach((voter) -> problems.add(describe(voter, "is missing", group)));
			absentVoters(cluster, "expiredVoters")
				.forEach((voter) -> problems.add(describe(voter, "has expired", group)));
		}
		return problems;
	}

	private static Stream<JsonObject> absentVoters(JsonObject cluster, String field) {
		return !cluster.has(field) ? Stream.empty()
				: list(cluster, field).stream().filter((voter) -> !text(voter, "state").equals("votes-here"));
	}

	private static String describe(JsonObject voter, String predicate, String group) {
		return "The vote of " + text(voter, "address") + " " + predicate + " in the group of " + group + ": "
				+ switch (text(voter, "state")) {
					case "refuses" -> "it refuses connections";
					case "silent" -> "it does not answer";
					case "votes-elsewhere" ->
						"it answers, but is not a member of that group. Restart it if it has left";
					default -> text(voter, "state");
				};
	}

	private static long distinct(List<JsonObject> clusters, String field) {
		return clusters.stream()
			.map((cluster) -> text(cluster, field))
			.filter((value) -> !value.equals("-"))
			.distinct()
			.count();
	}

}
