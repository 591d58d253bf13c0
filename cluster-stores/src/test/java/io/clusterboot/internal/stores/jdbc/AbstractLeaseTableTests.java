package io.clusterboot.internal.stores.jdbc;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaseTable} that run on each supported database.
 */
abstract class AbstractLeaseTableTests {

	private static final Duration TWO_MINUTES = Duration.ofMinutes(2);

	private static final NodeId A = node("a");

	private static final NodeId B = node("b");

	private JdbcTemplate jdbc;

	private LeaseTable leases;

	/**
	 * Returns the URL of the server.
	 * @return a URL that other processes can use as well
	 */
	abstract String url();

	/**
	 * Returns a user that can create tables.
	 * @return the name of a user without a password
	 */
	abstract String user();

	private LeaseTable newStore() {
		return new LeaseTable(new DriverManagerDataSource(url(), user(), ""));
	}

	@BeforeEach
	void startWithoutATable() {
		this.jdbc = new JdbcTemplate(new DriverManagerDataSource(url(), user(), ""));
		this.jdbc.execute("DROP TABLE IF EXISTS clusterboot_lease");
		this.leases = newStore();
	}

	@Test
	void createsTheTableWithTheFirstLease() {
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).isPresent();
		assertThat(this.jdbc.queryForList("SELECT lease_owner FROM clusterboot_lease", String.class))
			.containsExactly("a:1#1");
	}

	@Test
	void verifyCreatesTheTableButAcquiresNoLease() {
		this.leases.verify();
		this.leases.verify();
		assertThat(this.jdbc.queryForObject("SELECT COUNT(*) FROM clusterboot_lease", Integer.class)).isZero();
	}

	@Test
	void onlyTheOwnerRenewsAValidLease() {
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).isPresent();
		assertThat(this.leases.acquire("shop", B, TWO_MINUTES)).isEmpty();
		letTimePass(110);
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).isPresent();
		letTimePass(10);
		assertThat(this.leases.acquire("shop", B, TWO_MINUTES)).isEmpty();
	}

	@Test
	void anotherOwnerAcquiresAnExpiredLease() {
		this.leases.acquire("shop", A, TWO_MINUTES);
		letTimePass(60);
		assertThat(this.leases.acquire("shop", B, TWO_MINUTES)).isEmpty();
		letTimePass(60);
		assertThat(this.leases.acquire("shop", B, TWO_MINUTES)).isPresent();
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).isEmpty();
	}

	@Test
	void tokenIncreasesWhenLeaseIsNotRenewed() {
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).hasValue(1);
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).hasValue(1);
		letTimePass(120);
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).as("a late release must not end it").hasValue(2);
		letTimePass(120);
		assertThat(this.leases.acquire("shop", B, TWO_MINUTES)).hasValue(3);
		assertThat(this.leases.acquire("bank", A, TWO_MINUTES)).hasValue(1);
	}

	@Test
	void releasedLeaseIsAcquiredWithANewToken() {
		this.leases.acquire("shop", A, TWO_MINUTES);
		this.leases.release("shop", 1);
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).hasValue(2);
		this.leases.release("shop", 1);
		assertThat(this.leases.acquire("shop", B, TWO_MINUTES)).as("only the newest token releases").isEmpty();
	}

	@Test
	void leaseExpiresByTheClockOfTheDatabase() {
		this.leases.verify();
		double before = epochSeconds("SELECT EXTRACT(EPOCH FROM CURRENT_TIMESTAMP)");
		assertThat(this.leases.acquire("shop", A, Duration.ofMillis(10_200))).isPresent();
		double after = epochSeconds("SELECT EXTRACT(EPOCH FROM CURRENT_TIMESTAMP)");
		assertThat(epochSeconds("SELECT EXTRACT(EPOCH FROM valid_until) FROM clusterboot_lease"))
			.isBetween(before + 10.199, after + 10.201);
	}

	private double epochSeconds(String query) {
		return Objects.requireNonNull(this.jdbc.queryForObject(query, Double.class));
	}

	@Test
	void leasesWithDifferentNamesAreIndependent() {
		String longest = "x".repeat(255);
		assertThat(this.leases.acquire("shop", A, TWO_MINUTES)).isPresent();
		assertThat(this.leases.acquire(longest, node(longest), TWO_MINUTES)).isPresent();
		assertThat(this.leases.acquire(longest, node(longest), TWO_MINUTES)).isPresent();
	}

	@Test
	void oneOwnerAcquiresTheLeaseIfAllCreateTheTableConcurrently() throws Exception {
		for (int round = 0; round < 10; round++) {
			this.jdbc.execute("DROP TABLE IF EXISTS clusterboot_lease");
			assertThat(contend("shop")).as("round %d", round).isEqualTo(1);
		}
	}

	@Test
	@Tag("slow")
	void oneOfSeveralConcurrentThreadsAcquiresTheLease() throws Exception {
		for (int round = 0; round < 25; round++) {
			assertThat(contend("shop " + round)).as("new, round %d", round).isEqualTo(1);
			letTimePass(120);
			assertThat(contend("shop " + round)).as("expired, round %d", round).isEqualTo(1);
		}
	}

	private int contend(String name) throws Exception {
		int owners = 6;
		ExecutorService executor = Executors.newFixedThreadPool(owners);
		try {
			CyclicBarrier start = new CyclicBarrier(owners);
			List<Callable<Boolean>> attempts = new ArrayList<>();
			for (int owner = 0; owner < owners; owner++) {
				NodeId id = node("owner-" + owner);
				LeaseTable own = newStore();
				attempts.add(() -> {
					start.await(30, TimeUnit.SECONDS);
					return own.acquire(name, id, TWO_MINUTES).isPresent();
				});
			}
			int acquired = 0;
			for (Future<Boolean> attempt : executor.invokeAll(attempts)) {
				acquired += attempt.get() ? 1 : 0;
			}
			return acquired;
		}
		finally {
			executor.shutdownNow();
		}
	}

	@Test
	@Tag("slow")
	void oneOfSeveralConcurrentProcessesAcquiresEachLease(@TempDir Path directory) throws Exception {
		int leases = 200;
		List<Process> processes = new ArrayList<>();
		List<Path> outputs = new ArrayList<>();
		try {
			for (int i = 0; i < 3; i++) {
				Path output = directory.resolve(i + ".txt");
				outputs.add(output);
				processes.add(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
						"-Xmx64m", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
						LeaseContender.class.getName(), url(), user(), "process-" + i, String.valueOf(leases))
					.redirectErrorStream(true)
					.redirectOutput(output.toFile())
					.start());
			}
			List<String> acquired = new ArrayList<>();
			for (int i = 0; i < processes.size(); i++) {
				assertThat(processes.get(i).waitFor(2, TimeUnit.MINUTES)).isTrue();
				List<String> lines = Files.readAllLines(outputs.get(i));
				assertThat(lines).last().isEqualTo("done");
				lines.stream().filter((line) -> line.startsWith("acquired ")).forEach(acquired::add);
			}
			assertThat(acquired).containsExactlyInAnyOrderElementsOf(
					IntStream.range(0, leases).mapToObj((number) -> "acquired " + number).toList());
		}
		finally {
			processes.forEach(Process::destroyForcibly);
		}
	}

	private static NodeId node(String host) {
		return new NodeId(new NodeAddress(host, 1), 1);
	}

	/** Simulates the passage of time for all leases. */
	private void letTimePass(long seconds) {
		this.jdbc.update(
				"UPDATE clusterboot_lease SET valid_until = valid_until - CAST(? AS BIGINT) * INTERVAL '1' SECOND",
				seconds);
	}

}
