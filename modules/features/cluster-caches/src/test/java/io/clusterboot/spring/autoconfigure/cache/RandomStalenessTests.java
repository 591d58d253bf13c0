package io.clusterboot.spring.autoconfigure.cache;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.internal.stores.lease.ServerProcess;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that no read returns a value that was replaced longer ago than the bound, while
 * {@link PriceRaces} run on PostgreSQL and on MariaDB. {@code -Dcache.seed} repeats the
 * choices, but not the timing. {@code -Dcache.seconds} is the time after which no further
 * round begins.
 */
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class RandomStalenessTests {

	private final long seed = Long.getLong("cache.seed", 1);

	@TempDir
	private Path directory;

	@Test
	void noReadIsStalerThanTheBound() throws Exception {
		Duration duration = Duration.ofSeconds(Long.getLong("cache.seconds", 40));
		System.out.println("RandomStalenessTests: -Dcache.seed=" + this.seed);
		SplittableRandom random = new SplittableRandom(this.seed);
		SplittableRandom forMariaDb = random.split();
		Path installer = ServerProcess.find("mariadb-install-db");
		ExecutorService thread = Executors.newSingleThreadExecutor();
		try (PostgresServer postgres = PostgresServer.start()
			.orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"))) {
			Future<List<PriceHistory>> onMariaDb = thread.submit(() -> runOnMariaDb(installer, forMariaDb, duration));
			List<PriceHistory> violations = new ArrayList<>();
			try (PriceRaces races = new PriceRaces("postgresql", postgres.url(), "postgres", random)) {
				violations.addAll(races.run(duration));
			}
			finally {
				violations.addAll(onMariaDb.get());
			}
			violations.forEach((history) -> System.out.println("\n" + history));
			assertThat(violations.size()).as("rows with a stale read, printed above, with -Dcache.seed=%d", this.seed)
				.isZero();
		}
		finally {
			thread.shutdown();
		}
	}

	private List<PriceHistory> runOnMariaDb(Path installer, SplittableRandom random, Duration duration)
			throws Exception {
		String data = "--no-defaults --datadir=" + this.directory.resolve("data");
		try (ServerProcess installation = new ServerProcess(this.directory, installer,
				data + " --auth-root-authentication-method=normal --skip-test-db")) {
			installation.awaitSuccess();
		}
		int port = ServerProcess.freePort();
		String address = "jdbc:mariadb://127.0.0.1:" + port + "/";
		try (ServerProcess server = new ServerProcess(this.directory, ServerProcess.find("mariadbd"),
				data + " --socket=%s --bind-address=127.0.0.1 --port=%d --user=%s --innodb-flush-log-at-trx-commit=0"
					.formatted(this.directory.resolve("socket"), port, System.getProperty("user.name")))) {
			server.awaitAnswer(() -> new JdbcTemplate(new DriverManagerDataSource(address, "root", ""))
				.execute("CREATE DATABASE shop"));
			try (PriceRaces races = new PriceRaces("mariadb", address + "shop", "root", random)) {
				return races.run(duration);
			}
		}
	}

}
