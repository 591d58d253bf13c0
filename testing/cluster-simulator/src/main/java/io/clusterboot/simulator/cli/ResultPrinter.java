package io.clusterboot.simulator.cli;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Consumer;

import io.clusterboot.simulator.random.Shrinker;
import io.clusterboot.simulator.run.Result;
import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.run.Violation;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.ScheduleWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Prints results: all details of a single run, or the failures and a summary of many
 * runs.
 */
final class ResultPrinter implements Consumer<Result> {

	private static final int MAX_TRIES = 400;

	private static final JsonMapper JSON = JsonMapper.builder().build();

	private final PrintWriter out;

	private final PrintWriter err;

	private final RunRequest request;

	private final boolean json;

	private final boolean single;

	private final boolean shrinks;

	private long runs;

	private long failed;

	private double virtualSeconds;

	private double wallSeconds;

	private long slowestAgreement;

	private long slowestDetection;

	private boolean shrunk;

	ResultPrinter(PrintWriter out, PrintWriter err, RunRequest request, boolean json, boolean single, boolean shrinks) {
		this.out = out;
		this.err = err;
		this.request = request;
		this.json = json;
		this.single = single;
		this.shrinks = shrinks;
	}

	@Override
	public void accept(Result result) {
		this.runs++;
		this.virtualSeconds += result.virtualSeconds();
		this.wallSeconds += result.wallSeconds();
		this.slowestAgreement = Math.max(this.slowestAgreement, result.agreementMillis());
		this.slowestDetection = Math.max(this.slowestDetection, result.detectionMillis());
		if (this.json) {
			this.out.println(JSON.writeValueAsString(result));
		}
		else if (this.single || !result.passed()) {
			print(result);
		}
		this.out.flush();
		if (!result.passed()) {
			this.failed++;
			this.err.println("Reproduce it with: " + this.request.reproduce(result.seed()));
			if (this.shrinks && this.request.scenario().isRandom() && !this.shrunk) {
				this.shrunk = true;
				shrink(result);
			}
			this.err.flush();
		}
	}

	/** Prints the violations, and for a single run the fields that hold one value. */
	private void print(Result result) {
		this.out.printf(Locale.ROOT, "%s %s, %d nodes, seed %d%n", result.passed() ? "passed" : "FAILED",
				result.scenario(), result.nodes(), result.seed());
		result.violations().forEach((violation) -> this.out.println("  violated at " + violation));
		if (this.single) {
			JsonNode fields = JSON.valueToTree(result);
			fields.forEachEntry((name, value) -> {
				if (value.isValueNode()) {
					this.out.printf(Locale.ROOT, "  %-24s %s%n", name, value.asString());
				}
			});
		}
	}

	/**
	 * Prints the smallest schedule that fails in the same way. With {@code --json} it
	 * goes to standard error.
	 */
	private void shrink(Result result) {
		Violation violation = result.violations().get(0);
		Schedule schedule = this.request.schedule(result.seed());
		Schedule smallest = new Shrinker((candidate) -> Simulation.run(candidate, result.seed())
			.violations()
			.stream()
			.anyMatch((other) -> other.kind().equals(violation.kind())), MAX_TRIES).shrink(schedule, violation.at());
		PrintWriter writer = this.json ? this.err : this.out;
		writer.println("# " + schedule.faults().size() + " faults and " + schedule.nodes() + " nodes shrank to "
				+ smallest.faults().size() + " and " + smallest.nodes()
				+ "; save this schedule and run it with --file FILE --seed " + result.seed());
		writer.print(ScheduleWriter.write(smallest));
		writer.flush();
	}

	/** Prints the summary and returns the exit code. */
	int end() {
		if (!this.single && !this.json) {
			this.out.println(String.format(Locale.ROOT,
					"%,d runs of %s, %,d failed; %.1f h virtual in %.1f s of processor time; slowest detection %,d ms, slowest agreement %,d ms",
					this.runs, this.request.scenario().name(), this.failed, this.virtualSeconds / 3600,
					this.wallSeconds, this.slowestDetection, this.slowestAgreement));
			this.out.flush();
		}
		return (this.failed > 0) ? 1 : 0;
	}

}
