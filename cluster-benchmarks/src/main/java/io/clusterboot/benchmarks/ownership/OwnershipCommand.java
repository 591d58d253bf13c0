package io.clusterboot.benchmarks.ownership;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures locks, and how fast a singleton continues at another member. Prints one line
 * of JSON for each measure that the system supports.
 */
@Command(name = "ownership", description = "Measures locks, and how fast a singleton continues at another member.",
		mixinStandardHelpOptions = true)
public final class OwnershipCommand implements Callable<Integer> {

	static final int THREADS = 16;

	private final JsonMapper mapper = JsonMapper.builder().build();

	@Spec
	private @Nullable CommandSpec spec;

	@Option(names = "--system", required = true, description = "The system: ${COMPLETION-CANDIDATES}.")
	private System system = System.clusterboot;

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
		if (this.system != System.pekko) {
			try (LockSystem locks = startLocks()) {
				measureLocks(new LockMeasures(locks));
			}
		}
		if (this.system.hasSingletons() && this.leaves + this.crashes > 0) {
			try (SingletonMeasures singletons = new SingletonMeasures(this.system)) {
				Histogram pauses = new Histogram(3);
				print("singleton_leave", null, singletons.leave(this.leaves, pauses));
				print("singleton_pause", null, pauses);
				print("singleton_crash", null, singletons.crash(this.crashes));
			}
		}
		return 0;
	}

	private LockSystem startLocks() throws InterruptedException {
		return switch (this.system) {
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
		config.setMaximumPoolSize(THREADS);
		return new HikariDataSource(config);
	}

	private void measureLocks(LockMeasures measures) throws Exception {
		measures.free(1, this.warmup, new Histogram(3));
		Histogram one = new Histogram(3);
		print("lock_1", measures.free(1, this.seconds, one), one);
		measures.free(THREADS, this.warmup, new Histogram(3));
		Histogram many = new Histogram(3);
		print("lock_" + THREADS, measures.free(THREADS, this.seconds, many), many);
		measures.handOver(this.warmup, new Histogram(3));
		Histogram handOver = new Histogram(3);
		measures.handOver(this.seconds, handOver);
		print("lock_handover", null, handOver);
	}

	private void print(String measure, @Nullable Double perSecond, Histogram times) {
		Map<String, Object> line = new LinkedHashMap<>();
		line.put("system", this.system.name());
		line.put("measure", measure);
		if (perSecond != null) {
			line.put("perSecond", Math.round(perSecond));
		}
		line.put("count", times.getTotalCount());
		line.put("p50Micros", times.getValueAtPercentile(50) / 1000.0);
		line.put("p99Micros", times.getValueAtPercentile(99) / 1000.0);
		line.put("maxMicros", times.getMaxValue() / 1000.0);
		PrintWriter out = Objects.requireNonNull(this.spec).commandLine().getOut();
		out.println(this.mapper.writeValueAsString(line));
		out.flush();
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
