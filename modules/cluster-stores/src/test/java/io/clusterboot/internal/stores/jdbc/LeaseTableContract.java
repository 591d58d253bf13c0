package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.LeaseStore;
import io.clusterboot.internal.stores.lease.Addition;
import io.clusterboot.internal.stores.lease.Lease;
import io.clusterboot.internal.stores.lease.LeaseStoreContract;
import io.clusterboot.internal.stores.lease.Snapshot;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * The contract of all stores for {@link LeaseTable}, and what must hold on each database.
 * Each test starts without tables.
 */
@ExtendWith(OutputCaptureExtension.class)
abstract class LeaseTableContract extends LeaseStoreContract {

	private final List<AutoCloseable> resources = new CopyOnWriteArrayList<>();

	/** Returns the URL of the database, without a user. */
	abstract String url();

	/** Returns a user without a password that can create tables and users. */
	abstract String administrator();

	/** Returns the statement that sets the time zone of a session to an offset. */
	String setTimeZone(String offset) {
		return "SET TIME ZONE '" + offset + "'";
	}

	/** Provides the user "application", which has no privileges on tables. */
	abstract void createUser();

	/** Returns a pool of the user "application". */
	final HikariDataSource limitedPool() {
		createUser();
		HikariDataSource pool = pool();
		pool.setUsername("application");
		return pool;
	}

	/** Returns what an application has configured. */
	DataSource dataSource() {
		return pool();
	}

	final JdbcTemplate jdbc() {
		return new JdbcTemplate(new DriverManagerDataSource(url(), administrator(), ""));
	}

	HikariDataSource pool() {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url());
		pool.setUsername(administrator());
		pool.setPassword("");
		pool.setMaximumPoolSize(1);
		this.resources.add(pool);
		return pool;
	}

	final LeaseTable store(DataSource dataSource) {
		return new LeaseTable(connections(dataSource));
	}

	final Connections connections(DataSource dataSource) {
		Connections connections = new Connections(dataSource, true);
		this.resources.add(connections);
		return connections;
	}

	@AfterEach
	void closeConnections() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
		this.resources.clear();
	}

	@Override
	protected LeaseTable newStore() {
		return store(dataSource());
	}

	@Override
	protected LeaseTable storeWithoutServer() {
		HikariDataSource pool = pool();
		pool.setJdbcUrl(url().replaceFirst(":\\d+/", ":1/"));
		return store(pool);
	}

	@Override
	protected LeaseStore releasedStore() {
		return new ReleasedLeaseTable(jdbc());
	}

	@Override
	protected void reset() {
		jdbc().execute("DROP TABLE IF EXISTS clusterboot_lease, clusterboot_lease_entry, clusterboot_node");
	}

	@Override
	protected void deleteLease() {
		jdbc().update("DELETE FROM clusterboot_lease");
	}

	@Override
	protected void raiseFormat() {
		jdbc().update("UPDATE clusterboot_lease_entry SET format_version = 2");
	}

	@Override
	protected void letTimePass(Duration time) {
		assertThat(this.store.supportsDeputies()).isTrue();
		long seconds = time.plusMillis(999).toSeconds();
		jdbc().batchUpdate("UPDATE clusterboot_lease SET valid_until = valid_until - INTERVAL '" + seconds + "' SECOND",
				"UPDATE clusterboot_lease_entry SET for_until_micros = for_until_micros - %1$d000000, short_until_micros = short_until_micros - %1$d000000"
					.formatted(seconds));
	}

	@Test
	void verifyingCreatesTheFirstTableButAcquiresNoLease() {
		newStore().verify();
		newStore().verify();
		assertThat(jdbc().queryForObject("SELECT COUNT(*) FROM clusterboot_lease", Integer.class)).isZero();
	}

	@Test
	void anExpiryCountsFromTheCallToTheMillisecond() {
		this.store.read(NAME);
		long start = System.nanoTime();
		create();
		Duration left = read().shortLeft();
		assertThat(left).isBetween(SHORT.minusNanos(System.nanoTime() - start).minusMillis(1), SHORT);
	}

	@Test
	void aNodeThatFreezesInACallBlocksNoOtherAndWritesNothingLater() {
		long token = create();
		Snapshot frozen = newStore().load(NAME, true);
		assertThat(this.store.take(NAME, read().revision(), entry(B, 2))).hasValue(token + 1);
		assertThat(renew(frozen, token)).isFalse();
		assertThat(read()).extracting("holder", "version").containsExactly(B.toString(), 2L);
	}

	@Test
	void writesBothRowsOrNone() {
		long token = create();
		Snapshot snapshot = newStore().load(NAME, true);
		jdbc().update("DELETE FROM clusterboot_lease_entry");
		String revision = read().revision();
		assertThat(renew(snapshot, token)).isFalse();
		assertThat(read().revision()).isEqualTo(revision);
	}

	private static boolean renew(Snapshot snapshot, long token) {
		return snapshot.writer().write(new Lease(A.toString(), token, LONG), new Addition(9, "", SHORT, 9, false));
	}

	@Test
	void theTimeZoneOfASessionDoesNotMatter() {
		LeaseTable east = storeIn("+11:00");
		LeaseTable west = storeIn("-09:30");
		long token = east.take(NAME, null, entry(A, 1)).orElseThrow();
		assertLeft(west.read(NAME).orElseThrow(), SHORT, LONG);
		assertThat(west.renew(NAME, token, entry(A, 2))).isTrue();
		assertLeft(east.read(NAME).orElseThrow(), SHORT, LONG);
	}

	private LeaseTable storeIn(String offset) {
		HikariDataSource pool = pool();
		pool.setConnectionInitSql(setTimeZone(offset));
		return store(pool);
	}

	@Test
	void worksWhileThePoolIsExhausted() throws SQLException {
		HikariDataSource pool = pool();
		pool.setConnectionTimeout(1000);
		try (Connection only = pool.getConnection()) {
			assertThat(store(pool).take(NAME, null, entry(A, 1))).isPresent();
			assertThat(only.isClosed()).isFalse();
		}
	}

	@Test
	void keepsOneConnectionAndReplacesItWithinTheNextCall() throws IOException {
		try (Relay relay = new Relay(url())) {
			LeaseTable table = storeBehind(relay);
			long token = table.take(NAME, null, entry(A, 1)).orElseThrow();
			assertThat(relay.connections()).isEqualTo(1);
			relay.disconnect();
			assertThat(table.renew(NAME, token, entry(A, 2))).isTrue();
		}
	}

	@Test
	void aRenewalTakesOneRoundTrip() throws IOException {
		try (Relay relay = new Relay(url())) {
			LeaseTable table = storeBehind(relay);
			long token = table.take(NAME, null, entry(A, 1)).orElseThrow();
			int before = relay.roundTrips();
			assertThat(table.renew(NAME, token, entry(A, 2))).isTrue();
			assertThat(relay.roundTrips() - before).isBetween(1, roundTripsOfAStatement());
			assertThat(read().deputies()).isEqualTo(entry(A, 2).deputies());
		}
	}

	int roundTripsOfAStatement() {
		return 1;
	}

	@Test
	void theLatestOfConcurrentRenewalsStays() {
		long token = create();
		List<LeaseTable> threads = List.of(newStore(), newStore());
		for (int round = 1; round <= 10; round++) {
			long latest = 2L * round + 1;
			CompletableFuture<Boolean> earlier = CompletableFuture
				.supplyAsync(() -> threads.get(0).renew(NAME, token, entry(A, latest - 1)));
			assertThat(threads.get(1).renew(NAME, token, entry(A, latest))).isTrue();
			assertThat(earlier).succeedsWithin(Patience.LIMIT);
			assertThat(read()).extracting("version", "deputies").containsExactly(latest, entry(A, 1).deputies());
		}
	}

	@Test
	@Tag("slow")
	void aSilentConnectionDelaysOneCallAndNoOther() throws IOException {
		try (Relay relay = new Relay(url())) {
			LeaseTable table = storeBehind(relay);
			long token = table.take(NAME, null, entry(A, 1)).orElseThrow();
			relay.silence();
			CompletableFuture<Optional<Reading>> blocked = CompletableFuture.supplyAsync(() -> table.read(NAME));
			await().pollInterval(Duration.ofMillis(5)).until(() -> relay.dropped() > 0);
			assertThat(table.renew(NAME, token, entry(A, 2))).isTrue();
			assertThat(blocked).succeedsWithin(silenceLimit());
		}
	}

	/** For the databases that have such proxies. */
	final void assertReadsFromThePrimary() throws SQLException {
		new JdbcContactPoints(connections(dataSource())).verify(newStore());
		try (ReadWriteSplit proxy = new ReadWriteSplit(jdbc().getDataSource(), true)) {
			LeaseTable table = store(proxy);
			long token = create();
			assertThat(table.take(NAME, table.read(NAME).orElseThrow().revision(), entry(B, 2))).hasValue(token + 1);
			JdbcContactPoints node = new JdbcContactPoints(table);
			node.register(NAME, A.address());
			assertThat(node.contains(NAME, node.id())).isTrue();
		}
	}

	/** Returns how long a call may take that finds its connection silent. */
	Duration silenceLimit() {
		return Duration.ofMillis(2500);
	}

	private LeaseTable storeBehind(Relay relay) {
		HikariDataSource pool = pool();
		pool.setJdbcUrl(relay.url());
		return store(pool);
	}

	@Test
	@Tag("slow")
	void anOutageDoesNotMeanThatDeputiesAreNotSupported() {
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(storeWithoutServer()::supportsDeputies);
	}

	@Test
	void namesTheStatementsIfTheUserMayNotCreateTables(CapturedOutput output) {
		LeaseTable limited = store(limitedPool());
		assertThatExceptionOfType(TableRefusedException.class).isThrownBy(() -> limited.acquire(NAME, A, LONG))
			.withMessageContaining("Create it with: CREATE TABLE IF NOT EXISTS clusterboot_lease (");
		newStore().verify();
		jdbc().execute("GRANT SELECT, UPDATE ON clusterboot_lease TO application");
		assertThatExceptionOfType(TableRefusedException.class).isThrownBy(limited::verify);
		jdbc().execute("GRANT INSERT ON clusterboot_lease TO application");
		assertThat(limited.supportsDeputies()).isFalse();
		assertThat(limited.supportsDeputies()).isFalse();
		assertThat(limited.acquire(NAME, A, LONG)).hasValue(1);
		assertThat(output).containsOnlyOnce("The witness keeps no deputies");
		jdbc().execute(output.getAll().split("Create it with: ", 2)[1].lines().findFirst().orElseThrow());
		jdbc().execute("GRANT SELECT, INSERT, UPDATE ON clusterboot_lease_entry TO application");
		assertThat(limited.supportsDeputies()).isTrue();
		assertThat(limited.take(NAME, read().revision(), entry(B, 1))).hasValue(2);
	}

	@Test
	@Tag("slow")
	void aLockDelaysNoReadingAndFailsAWriteWhichKeepsItsConnection() throws SQLException {
		create();
		LeaseTable table = store(pool());
		Connection before = table.connections().call(Session::connection);
		try (Connection other = new DriverManagerDataSource(url(), administrator(), "").getConnection();
				Statement statement = other.createStatement()) {
			other.setAutoCommit(false);
			statement.execute("SELECT * FROM clusterboot_lease_entry FOR UPDATE");
			String revision = read().revision();
			assertThatExceptionOfType(DataAccessException.class)
				.isThrownBy(() -> table.take(NAME, revision, entry(B, 2)))
				.withMessageContaining("may have waited for a lock");
			other.rollback();
		}
		assertThat(before.isClosed()).isFalse();
		assertThat(read()).extracting("version", "deputies").containsExactly(1L, entry(A, 1).deputies());
	}

}
