package io.clusterboot.benchmarks.workers;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.local.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.FileSystemUtils;

/**
 * Measures what many entities cost that are always on, and what more replicas gain.
 */
@Command(name = "workers", mixinStandardHelpOptions = true, showDefaultValues = true,
		description = "Measures entities that are always on: many idle ones, and the partitions of an outbox.")
public final class WorkersCommand extends BenchmarkCommand {

	private static final int POLL_MILLIS = 10;

	/** A request costs the replicas processor time. */
	private static final int REQUEST_MILLIS = 100;

	@Option(names = "--measure", split = ",", description = "The measures.")
	private Set<Measure> measures = EnumSet.allOf(Measure.class);

	@Option(names = "--ids", split = ",", description = "The numbers of idle entities, each in a new cluster.")
	private List<Integer> ids = List.of(10_000, 100_000);

	@Option(names = "--seconds", description = "How long idle replicas rest, and how long they are then measured.")
	private int seconds = 45;

	@Option(names = "--connections", split = ",", description = "The numbers of connections of each replica.")
	private List<Integer> connections = List.of(1, 5, 10, Outbox.PARTITIONS);

	@Option(names = "--rows", description = "The rows of each partition of the outbox.")
	private int rows = 100;

	@Option(names = "--java-option", description = "An option for each JVM.")
	private List<String> javaOptions = new ArrayList<>();

	WorkersCommand() {
	}

	/**
	 * Returns one table of raw results in Markdown.
	 * @param lines the raw results
	 * @param part {@code idle} or {@code outbox}
	 * @return the table
	 */
	public static String table(List<JsonNode> lines, String part) {
		return switch (Measure.valueOf(part)) {
			case idle -> """
					| ids | applications run, s | all ids are active, s | ids on each | idle, % of a core | heap, MB |
					|---:|---:|---:|---:|---:|---:|
					""" + rows(lines, "ids", Idle.class, Idle::row);
			case outbox -> """
					| connections of a member | one member, s | three members, s | ratio |
					|---:|---:|---:|---:|
					""" + rows(lines, "connections", Drain.class, Drain::row) + "\n"
					+ rows(lines, "partitions", Spread.class, Spread::sentence);
		};
	}

	private static <T> String rows(List<JsonNode> lines, String field, Class<T> type, Function<T, String> row) {
		return lines.stream()
			.filter((line) -> line.has(field))
			.map((line) -> row.apply(JsonMapper.shared().treeToValue(line, type)) + "\n")
			.collect(Collectors.joining());
	}

	@Override
	public Integer call() throws IOException, InterruptedException {
		require(Collections.min(this.ids) >= 100, "--ids must be at least 100");
		require(this.seconds > 0 && this.rows > 0 && Collections.min(this.connections) > 0,
				"--seconds, --rows and --connections must be positive");
		if (this.measures.contains(Measure.idle)) {
			for (int count : this.ids) {
				measureIdle(count);
			}
		}
		if (this.measures.contains(Measure.outbox)) {
			Broker broker = new Broker(Files.createTempDirectory("workers"));
			try {
				measureOutbox(broker);
			}
			finally {
				FileSystemUtils.deleteRecursively(broker.directory());
			}
		}
		return 0;
	}

	private void measureIdle(int count) throws IOException, InterruptedException {
		try (Replicas replicas = new Replicas(this.javaOptions, Replicas.COUNT, Devices.class, "--devices=" + count)) {
			long start = System.nanoTime();
			replicas.growTo(Replicas.COUNT);
			long startedMillis = millisSince(start);
			awaitActive(replicas, count, (active) -> true);
			long activeMillis = millisSince(start);
			awaitActive(replicas, count, (active) -> Collections.min(active) > count / 4);
			Thread.sleep(this.seconds * 1000L);
			List<Duration> before = replicas.processorTimes();
			long rested = System.nanoTime();
			Thread.sleep(this.seconds * 1000L);
			List<Duration> after = replicas.processorTimes();
			long idleMillis = millisSince(rested);
			List<Double> percents = IntStream.range(0, Replicas.COUNT)
				.mapToObj((i) -> 100.0 * after.get(i).minus(before.get(i)).toMillis() / idleMillis)
				.toList();
			printJson(new Idle(count, startedMillis, activeMillis, awaitActive(replicas, count, (active) -> true),
					percents, replicas.ask(Replica.HEAP)));
		}
	}

	private void measureOutbox(Broker broker) throws IOException, InterruptedException {
		try (Replicas replicas = new Replicas(this.javaOptions, 1, Outbox.class, "--broker=" + broker.directory())) {
			replicas.growTo(1);
			awaitActive(replicas, Outbox.PARTITIONS, (active) -> true);
			// the first rows load classes
			drain(replicas, broker, Outbox.PARTITIONS);
			List<Long> alone = new ArrayList<>();
			for (int limit : this.connections) {
				alone.add(drain(replicas, broker, limit));
			}
			Spread spread = growWhileBusy(replicas, broker);
			List<Drain> drains = new ArrayList<>();
			for (int limit : this.connections) {
				drains.add(new Drain(limit, alone.get(drains.size()), drain(replicas, broker, limit)));
			}
			for (int partition = 0; partition < Outbox.PARTITIONS; partition++) {
				broker.checkOrder(partition);
			}
			drains.forEach(this::printJson);
			printJson(spread);
		}
	}

	/** The partitions move while they have a backlog, which puts their order at risk. */
	private Spread growWhileBusy(Replicas replicas, Broker broker) throws IOException, InterruptedException {
		fill(replicas, Integer.MAX_VALUE, Outbox.PARTITIONS);
		replicas.growTo(Replicas.COUNT);
		long start = System.nanoTime();
		fill(replicas, Integer.MAX_VALUE, Outbox.PARTITIONS);
		List<Long> partitions = awaitActive(replicas, Outbox.PARTITIONS,
				(active) -> Collections.max(active) - Collections.min(active) <= 1);
		Spread spread = new Spread(partitions, millisSince(start));
		// the partitions that have moved catch up, so that all have the same backlog next
		fill(replicas, 0, Outbox.PARTITIONS);
		drain(replicas, broker, Outbox.PARTITIONS);
		return spread;
	}

	/** Adds rows to each partition, and returns the time until all are published. */
	private long drain(Replicas replicas, Broker broker, int limit) throws IOException, InterruptedException {
		int total = broker.rows().getMax() + this.rows;
		long start = System.nanoTime();
		fill(replicas, total, limit);
		long published = 0;
		long progress = start;
		while (broker.rows().getMin() < total) {
			if (broker.rows().getSum() > published) {
				published = broker.rows().getSum();
				progress = System.nanoTime();
			}
			requireInTime(progress, "The outbox does not drain");
			Thread.sleep(POLL_MILLIS);
		}
		return millisSince(start);
	}

	private static void fill(Replicas replicas, int total, int limit) throws IOException {
		replicas.ask(Replica.FILL + " " + total + " " + limit);
	}

	/** Waits until all ids are active in a certain spread, and returns that. */
	private static List<Long> awaitActive(Replicas replicas, int count, Predicate<List<Long>> spread)
			throws IOException, InterruptedException {
		long start = System.nanoTime();
		while (true) {
			List<Long> active = replicas.ask(Replica.ACTIVE);
			if (active.stream().mapToLong(Long::longValue).sum() == count && spread.test(active)) {
				return active;
			}
			requireInTime(start, "Of " + count + " ids, the replicas have " + active);
			Thread.sleep(REQUEST_MILLIS);
		}
	}

	private static void requireInTime(long start, String failure) {
		if (millisSince(start) > Members.TIMEOUT.toMillis()) {
			throw new IllegalStateException(failure + " after " + Members.TIMEOUT.toSeconds() + " s");
		}
	}

	private static long millisSince(long start) {
		return Duration.ofNanos(System.nanoTime() - start).toMillis();
	}

	private static String each(List<? extends Number> values, String format, double unit) {
		return values.stream()
			.map((value) -> String.format(Locale.ROOT, format, value.doubleValue() / unit))
			.collect(Collectors.joining(" / "));
	}

	enum Measure {

		idle, outbox

	}

	/** The times count from the start of the processes. A list has each replica. */
	record Idle(int ids, long startedMillis, long activeMillis, List<Long> instances, List<Double> idlePercent,
			List<Long> heapBytes) {

		String row() {
			return String.format(Locale.ROOT, "| %,d | %.1f | %.1f | %s | %s | %s |", this.ids,
					this.startedMillis / 1000.0, this.activeMillis / 1000.0, each(this.instances, "%,.0f", 1),
					each(this.idlePercent, "%.1f", 1), each(this.heapBytes, "%.0f", 1e6));
		}

	}

	record Drain(int connections, long oneMillis, long threeMillis) {

		String row() {
			return String.format(Locale.ROOT, "| %s | %.1f | %.1f | %.2f |",
					(this.connections < Outbox.PARTITIONS) ? this.connections : "no limit", this.oneMillis / 1000.0,
					this.threeMillis / 1000.0, (double) this.oneMillis / this.threeMillis);
		}

	}

	record Spread(List<Long> partitions, long millis) {

		String sentence() {
			return String.format(Locale.ROOT,
					"The members had %s partitions %.1f s after the last application had started.",
					each(this.partitions, "%.0f", 1), this.millis / 1000.0);
		}

	}

}
