package io.clusterboot.benchmarks.ownership;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.benchmarks.local.BenchmarkCommand;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures locks, and how fast a singleton continues at another member. Prints one line
 * of JSON for each measure that the system supports.
 */
@Command(name = "ownership", description = "Measures locks, and how fast a singleton continues at another member.",
		mixinStandardHelpOptions = true)
public final class OwnershipCommand extends BenchmarkCommand {

	static final int THREADS = 16;

	/** How many other locks are held during the second measure with many threads. */
	private static final int HELD = 4096;

	private static final String MANY = "lock_" + THREADS;

	private static final String MANY_WHILE_HELD = MANY + "_held";

	private final Map<System, Map<String, Result>> results = new LinkedHashMap<>();

	@Option(names = "--system", required = true, split = ",",
			description = "The systems: ${COMPLETION-CANDIDATES}. With clusterboot and others, the ratios follow.")
	private List<System> systems = new ArrayList<>();

	@Option(names = "--seconds", defaultValue = "5",
			description = "The duration of each measure of locks. Defaults to ${DEFAULT-VALUE}.")
	private int seconds;

	@Option(names = "--warmup", defaultValue = "5",
			description = "The warm-up in seconds before each measure of locks. Defaults to ${DEFAULT-VALUE}.")
	private int warmup;

	@Option(names = "--leaves", defaultValue = "50",
			description = "How many owners of the singleton leave. Defaults to ${DEFAULT-VALUE}.")
	private int leaves;

	@Option(names = "--crashes", defaultValue = "5",
			description = "How many owners of the singleton are killed. Defaults to ${DEFAULT-VALUE}.")
	private int crashes;

	@Option(names = "--redis-port", defaultValue = "6379",
			description = "The port of a Redis server on this machine. Defaults to ${DEFAULT-VALUE}.")
	private int redisPort;

	@Option(names = "--postgresql", defaultValue = "jdbc:postgresql://127.0.0.1/postgres?user=postgres",
			description = "The JDBC URL of a PostgreSQL server. Defaults to ${DEFAULT-VALUE}.")
	private String postgresql = "";

	OwnershipCommand() {
	}

	@Override
	public Integer call() throws Exception {
		for (System system : this.systems) {
			measure(system);
		}
		Map<String, Result> own = this.results.remove(System.clusterboot);
		if (own != null && !this.results.isEmpty()) {
			printRatios(own);
		}
		return 0;
	}

	private void measure(System system) throws Exception {
		if (system != System.pekko) {
			try (LockSystem locks = startLocks(system)) {
				measureLocks(system, locks);
			}
		}
		if (system.hasSingletons() && this.leaves + this.crashes > 0) {
			try (SingletonMeasures singletons = new SingletonMeasures(system)) {
				Histogram pauses = new Histogram(3);
				print(system, "singleton_leave", null, singletons.leave(this.leaves, pauses));
				print(system, "singleton_pause", null, pauses);
				print(system, "singleton_crash", null, singletons.crash(this.crashes));
			}
		}
	}

	private LockSystem startLocks(System system) throws InterruptedException {
		return switch (system) {
			case clusterboot -> new ClusterBootLocks();
			case redis -> new RedisLocks("127.0.0.1", this.redisPort);
			case postgresql -> new PostgreSqlLocks(dataSource());
			case jdbcregistry -> new JdbcRegistryLocks(dataSource());
			case hazelcast -> new HazelcastLocks();
			case pekko -> throw new IllegalStateException("Pekko has no locks");
		};
	}

	private HikariDataSource dataSource() {
		HikariConfig config = new HikariConfig();
		config.setJdbcUrl(this.postgresql);
		config.setMaximumPoolSize(THREADS + 1);
		return new HikariDataSource(config);
	}

	private void measureLocks(System system, LockSystem locks) throws Exception {
		LockMeasures measures = new LockMeasures(locks);
		// one thread alone would be measured before the JIT compiler has finished
		measures.free(THREADS, this.warmup, new Histogram(3));
		take(system, "lock_1", (seconds, times) -> measures.free(1, seconds, times));
		if (locks instanceof ClusterBootLocks cluster) {
			take(system, "ask_1", (seconds, times) -> LockMeasures.repeat(1, seconds, times, cluster::ask));
		}
		take(system, MANY, (seconds, times) -> measures.free(THREADS, seconds, times));
		Runnable release = locks.hold(IntStream.range(0, HELD).mapToObj((i) -> "held-" + i).toList());
		try {
			take(system, MANY_WHILE_HELD, (seconds, times) -> measures.free(THREADS, seconds, times));
		}
		finally {
			release.run();
		}
		measures.handOver(this.warmup, new Histogram(3));
		Histogram handOver = new Histogram(3);
		measures.handOver(this.seconds, handOver);
		print(system, "lock_handover", null, handOver);
	}

	private void take(System system, String name, Measure measure) throws Exception {
		measure.take(this.warmup, new Histogram(3));
		Histogram times = new Histogram(3);
		double perSecond = measure.take(this.seconds, times);
		this.results.computeIfAbsent(system, (key) -> new LinkedHashMap<>())
			.put(name, new Result(perSecond, times.getValueAtPercentile(50)));
		print(system, name, perSecond, times);
	}

	/**
	 * Divides the rates by those of the other systems, and the median time by that of an
	 * ask.
	 */
	private void printRatios(Map<String, Result> own) {
		this.results.forEach((system, other) -> {
			for (String measure : List.of(MANY, MANY_WHILE_HELD)) {
				printRatio(measure, system.name(),
						result(own, measure).perSecond() / result(other, measure).perSecond());
			}
		});
		printRatio("lock_1", "ask_1",
				(double) result(own, "lock_1").medianNanos() / result(own, "ask_1").medianNanos());
	}

	private static Result result(Map<String, Result> results, String measure) {
		return Objects.requireNonNull(results.get(measure));
	}

	private void printRatio(String measure, String against, double ratio) {
		Map<String, Object> line = new LinkedHashMap<>();
		line.put("measure", measure);
		line.put("against", against);
		line.put("ratio", Math.round(ratio * 100) / 100.0);
		printJson(line);
	}

	private void print(System system, String measure, @Nullable Double perSecond, Histogram times) {
		Map<String, Object> line = new LinkedHashMap<>();
		line.put("system", system.name());
		line.put("measure", measure);
		if (perSecond != null) {
			line.put("perSecond", Math.round(perSecond));
		}
		line.put("count", times.getTotalCount());
		line.put("p50Micros", times.getValueAtPercentile(50) / 1000.0);
		line.put("p99Micros", times.getValueAtPercentile(99) / 1000.0);
		line.put("maxMicros", times.getMaxValue() / 1000.0);
		printJson(line);
	}

	/** Takes a measure for some seconds, and returns its rate per second. */
	private interface Measure {

		double take(int seconds, Histogram times) throws Exception;

	}

	private record Result(double perSecond, long medianNanos) {
	}

	/** The measured systems. */
	enum System {

		clusterboot, redis, postgresql, jdbcregistry, hazelcast, pekko;

		boolean hasSingletons() {
			return this == clusterboot || this == pekko;
		}

		AutoCloseable startSingleton(int port, int firstPort) throws InterruptedException {
			return (this == pekko) ? new PekkoSingleton(port, firstPort) : new ClusterBootSingleton(port, firstPort);
		}

	}

}
