package io.clusterboot.ctl;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

import com.google.gson.JsonObject;

/** Reads and formats the answers of the endpoint about jobs. */
final class JobReport {

	private static final String UNREPORTED = "unreported: the owner has just taken over, and has not reported its runs yet";

	private JobReport() {
	}

	static boolean hasProblem(JsonObject job) {
		return !job.getAsJsonArray("problems").isEmpty();
	}

	static boolean isRunning(JsonObject job) {
		return Report.text(job, "state").equals("running");
	}

	private static boolean isUnreported(JsonObject job) {
		return Report.text(job, "state").equals("unreported");
	}

	/**
	 * Returns the jobs that a name stands for, which may lack the bean and the method.
	 */
	static List<JsonObject> named(List<JsonObject> jobs, Name name) {
		return jobs.stream()
			.filter((job) -> name.matches(job, "name") || name.matches(job, "singleton")
					|| Report.text(job, "name").startsWith(name.printed() + "["))
			.toList();
	}

	/** Returns a table of jobs, those with a problem first. */
	static List<String> overview(List<JsonObject> jobs) {
		List<JsonObject> rows = jobs.stream()
			.sorted(Comparator.comparing((job) -> !hasProblem(job)))
			.map(JobReport::row)
			.toList();
		List<String> lines = new ArrayList<>(
				Report.table(rows, "name", "state", "problems", "owner", "lastRun", "outcome", "nextRun"));
		if (jobs.stream().anyMatch(JobReport::isUnreported)) {
			lines.addAll(List.of("", UNREPORTED));
		}
		return lines;
	}

	/** Returns the properties of a job, and a table of its runs. */
	static List<String> details(JsonObject job) {
		List<String> lines = new ArrayList<>(
				Report.table(List.of(row(job)), "name", "state", "problems", "owner", "role", "nextRun", "schedule"));
		List<JsonObject> runs = Report.list(job, "runs").stream().map(JobReport::runRow).toList();
		lines.add("");
		lines.addAll(runs.isEmpty() ? List.of("No runs are known")
				: Report.table(runs, "due", "member", "duration", "outcome", "detail"));
		if (isUnreported(job)) {
			lines.addAll(List.of("", UNREPORTED));
		}
		return lines;
	}

	private static JsonObject row(JsonObject job) {
		JsonObject row = job.deepCopy();
		row.addProperty("state", Report.text(job, "state") + (job.get("paused").getAsBoolean() ? ", paused" : ""));
		row.addProperty("nextRun", time(job, "nextRun"));
		if (job.get("lastRun") instanceof JsonObject run) {
			row.addProperty("lastRun", time(run, "due"));
			row.add("outcome", run.get("outcome"));
		}
		return row;
	}

	private static JsonObject runRow(JsonObject run) {
		JsonObject row = run.deepCopy();
		row.addProperty("due", time(run, "due") + (run.get("manual").getAsBoolean() ? " (manual)" : ""));
		if (run.has("durationMillis")) {
			Duration duration = Duration.ofMillis(run.get("durationMillis").getAsLong());
			Duration rounded = (duration.toMinutes() > 0) ? duration.truncatedTo(ChronoUnit.SECONDS) : duration;
			row.addProperty("duration", rounded.toString().substring("PT".length()).toLowerCase(Locale.ROOT));
		}
		return row;
	}

	private static String time(JsonObject object, String field) {
		return object.has(field) ? Instant.parse(Report.text(object, field)).truncatedTo(ChronoUnit.SECONDS).toString()
				: "";
	}

}
