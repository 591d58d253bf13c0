package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.system.CapturedOutput;

import static io.clusterboot.internal.stores.jdbc.JdbcContactPoints.RECOVERY;
import static io.clusterboot.internal.stores.jdbc.JdbcContactPoints.RENEWAL;
import static io.clusterboot.internal.stores.jdbc.JdbcContactPoints.RETENTION;
import static io.clusterboot.internal.stores.jdbc.JdbcContactPoints.VALIDITY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * What must hold for {@link JdbcContactPoints} on each database of the witness. It
 * extends the contract of the witness, so that both need only one server.
 */
abstract class JdbcContactPointsContract extends SuspensionTableContract {

	private static final NodeAddress AT_A = new NodeAddress("a", 7946);

	private static final NodeAddress AT_B = new NodeAddress("fd00::b", 7946);

	private static final NodeAddress AT_C = new NodeAddress("c", 7946);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final AtomicLong nanoTime = new AtomicLong();

	private Connections connections;

	@BeforeEach
	void connect() {
		this.connections = connections(dataSource());
	}

	@Test
	void nodesFindThoseOfTheirOwnCluster() {
		JdbcContactPoints a = start(AT_A);
		JdbcContactPoints b = start(AT_B);
		NodeAddress longest = new NodeAddress("h".repeat(255), 65535);
		for (String name : List.of("Shop", "sho_", "shop' OR '1' = '1", ":cluster ?", "\u00fc".repeat(127))) {
			JdbcContactPoints other = node(this.connections);
			other.register(name, longest);
			assertThat(other.findContactPoints()).containsExactly(longest);
		}
		assertThat(a.findContactPoints()).containsExactly(AT_A, AT_B);
		assertThat(b.findContactPoints()).containsExactly(AT_B, AT_A);
	}

	@Test
	void aNodeWritesItsRowOnlyWhenTheRenewalIsDue() {
		JdbcContactPoints a = start(AT_A);
		pass(RENEWAL.minus(SECOND));
		long before = expiry();
		a.register("shop", AT_A);
		assertThat(expiry()).isEqualTo(before);
		pass(SECOND);
		a.register("shop", AT_A);
		assertThat(expiry()).isGreaterThan(before);
	}

	@Test
	void theRowOfADeadNodeExpiresAndIsDeletedByItsOwnCluster() {
		start(AT_B);
		node(this.connections).register("other", AT_C);
		JdbcContactPoints a = start(AT_A);
		pass(VALIDITY.minus(RENEWAL));
		a.register("shop", AT_A);
		assertThat(a.findContactPoints()).containsExactly(AT_A, AT_B);
		pass(RENEWAL.plus(SECOND));
		a.register("shop", AT_A);
		assertThat(a.findContactPoints()).containsExactly(AT_A);
		assertThat(rows()).containsExactlyInAnyOrder(AT_A.toString(), AT_C.toString());
	}

	@Test
	void neitherTheClockOfANodeNorTheTimeZoneOfItsSessionMatters() {
		JdbcContactPoints east = start(poolIn("+11:00"), AT_A);
		JdbcContactPoints west = start(poolIn("-09:30"), AT_B);
		this.nanoTime.addAndGet(Duration.ofDays(1).toNanos());
		assertThat(east.findContactPoints()).containsExactly(AT_A, AT_B);
		assertThat(west.findContactPoints()).containsExactly(AT_B, AT_A);
		pass(VALIDITY.plus(SECOND));
		assertThat(west.findContactPoints()).containsExactly(AT_B);
		assertThat(rows()).isEmpty();
	}

	private DataSource poolIn(String offset) {
		HikariDataSource pool = pool();
		pool.setConnectionInitSql(setTimeZone(offset));
		return pool;
	}

	@Test
	void aLateRenewalAndDeleteOfAPredecessorLeaveTheRowOfItsSuccessor() {
		JdbcContactPoints predecessor = start(AT_A);
		pass(RENEWAL);
		JdbcContactPoints successor = start(AT_A);
		pass(SECOND);
		predecessor.register("shop", AT_A);
		pass(RENEWAL.multipliedBy(2));
		assertThat(successor.findContactPoints()).containsExactly(AT_A);
		predecessor.deregister();
		assertThat(rows()).containsExactly(AT_A.toString());
		successor.deregister();
		assertThat(rows()).isEmpty();
	}

	@Test
	void showsTheRowsOfOtherProcessesAlsoAtItsOwnAddress() {
		JdbcContactPoints one = start(AT_A);
		JdbcContactPoints other = start(AT_A);
		pass(RENEWAL.multipliedBy(2));
		other.register("shop", AT_A);
		one.findContactPoints();
		assertThat(one.entries()).singleElement()
			.matches((entry) -> entry.id().equals(other.id()) && entry.valid() && entry.age().compareTo(RENEWAL) < 0);
		assertThat(one.contains("shop", other.id())).isTrue();
		assertThat(one.contains("other", other.id())).isFalse();
	}

	@Test
	void aNodeThatStartsAfterAnOutageFindsTheNodesWhoseRowsHaveExpired() {
		JdbcContactPoints a = start(AT_A);
		pass(RETENTION.dividedBy(2));
		JdbcContactPoints b = start(AT_B);
		assertThat(b.findContactPoints()).containsExactly(AT_B, AT_A);
		a.register("shop", AT_A);
		pass(VALIDITY.minus(RENEWAL));
		assertThat(b.findContactPoints()).containsExactly(AT_B, AT_A);
	}

	@Test
	void aNodeDeletesRowsThatHaveLongExpiredAsSoonAsItStarts() {
		start(AT_A);
		pass(RETENTION.multipliedBy(2));
		assertThat(start(AT_B).findContactPoints()).containsExactly(AT_B);
		assertThat(rows()).containsExactly(AT_B.toString());
	}

	@Test
	void afterAFailureANodeRenewsAtOnceAndGivesTheOthersTime() {
		HikariDataSource pool = pool();
		UnknownPool away = new UnknownPool(pool);
		JdbcContactPoints a = start(away, AT_A);
		start(AT_B);
		assertThat(a.isRecovering()).isFalse();
		pass(VALIDITY.multipliedBy(2));
		a.register("shop", AT_A);
		HikariDataSource closed = pool();
		closed.close();
		away.setTargetDataSource(closed);
		assertThatIllegalStateException().isThrownBy(a::findContactPoints)
			.withMessageStartingWith("the rows cannot be read: ");
		assertThatIllegalStateException().isThrownBy(() -> a.register("shop", AT_A))
			.withMessageStartingWith("the row of this member cannot be written: ");
		away.setTargetDataSource(pool);
		a.register("shop", AT_A);
		assertThat(a.isRecovering()).isTrue();
		pass(RECOVERY);
		assertThat(a.isRecovering()).isFalse();
		assertThat(a.findContactPoints()).containsExactly(AT_A, AT_B);
	}

	@Test
	void afterARefusalANodeKeepsItsConnectionAndPauses() {
		Connections limited = connections(limitedPool());
		JdbcContactPoints a = node(limited);
		start(AT_B);
		Connection before = limited.call(Session::connection);
		assertThatIllegalStateException().isThrownBy(() -> a.register("shop", AT_A));
		Connection after = limited.call(Session::connection);
		assertThat(after).isSameAs(before);
		jdbc().execute("GRANT SELECT, INSERT, UPDATE, DELETE ON clusterboot_node TO application");
		assertThatIllegalStateException().isThrownBy(() -> a.register("shop", AT_A));
		pass(RENEWAL);
		a.register("shop", AT_A);
		pass(RENEWAL);
		assertThat(a.isRecovering()).isTrue();
		pass(RECOVERY);
		assertThat(a.isRecovering()).isFalse();
	}

	@Test
	void rowsComeBackIfTheTableIsDropped() {
		JdbcContactPoints a = start(AT_A);
		jdbc().execute("DROP TABLE clusterboot_node");
		assertThat(a.findContactPoints()).containsExactly(AT_A);
		a.register("shop", AT_A);
		assertThat(rows()).containsExactly(AT_A.toString());
	}

	@Test
	void skipsUnreadableRowsAndDeletesNoneOfAnotherFormat(CapturedOutput output) {
		JdbcContactPoints a = start(AT_A);
		start(AT_B);
		long expiry = expiry();
		insert(List.of("", "no port", "a:0", "a:65536", "[::1", "a:1\nERROR forged"), 1, expiry);
		insert(List.of("newer:1"), 2, expiry);
		insert(List.of("?"), 1, Long.MAX_VALUE);
		assertThat(a.findContactPoints()).containsExactly(AT_A, AT_B);
		pass(VALIDITY.plus(SECOND));
		insert(List.of("lowest:1"), 1, Long.MIN_VALUE);
		a.register("shop", AT_A);
		assertThat(a.findContactPoints()).containsExactly(AT_A);
		assertThat(rows()).containsExactlyInAnyOrder(AT_A.toString(), "newer:1", "?");
		assertThat(output).containsOnlyOnce("Ignoring rows of clusterboot_node");
	}

	@Test
	void findsFiveHundredNodesAndOnlyTheLatestOfThoseThatHaveExpired() {
		JdbcContactPoints a = start(AT_A);
		long expiry = expiry();
		insert(addresses("live", 500), 1, expiry + 600_000_000);
		insert(addresses("late", 10), 1, expiry - 60_000_000);
		insert(addresses("dead", 500), 1, expiry - 120_000_000);
		assertThat(a.findContactPoints()).hasSize(511).extracting(NodeAddress::host).containsOnly("a", "live", "late");
		pass(VALIDITY);
		a.register("shop", AT_A);
		assertThat(a.findContactPoints()).hasSize(501);
		assertThat(rows()).hasSize(501);
	}

	private static List<String> addresses(String host, int count) {
		return IntStream.rangeClosed(1, count).mapToObj((port) -> host + ":" + port).toList();
	}

	@Test
	void nodesThatStartTogetherCreateTheTableAndFindEachOther() throws InterruptedException {
		int count = 4;
		CyclicBarrier together = new CyclicBarrier(count);
		List<Callable<List<NodeAddress>>> nodes = IntStream.rangeClosed(1, count)
			.<Callable<List<NodeAddress>>>mapToObj((port) -> () -> {
				Connections own = connections(dataSource());
				own.call(Session::dialect);
				JdbcContactPoints node = node(own);
				together.await();
				try {
					node.register("shop", AT_A.withPort(port));
				}
				finally {
					together.await();
				}
				return node.findContactPoints();
			})
			.toList();
		ExecutorService threads = Executors.newFixedThreadPool(count);
		try {
			assertThat(threads.invokeAll(nodes, 1, TimeUnit.MINUTES))
				.allSatisfy((found) -> assertThat(found.get()).hasSize(count));
		}
		finally {
			threads.shutdownNow();
		}
	}

	@Test
	void contactPointsWorkWhileThePoolIsExhausted() throws SQLException {
		HikariDataSource pool = pool();
		pool.setConnectionTimeout(1000);
		try (Connection only = pool.getConnection()) {
			JdbcContactPoints a = start(pool, AT_A);
			assertThat(a.findContactPoints()).containsExactly(AT_A);
			a.deregister();
			assertThat(rows()).isEmpty();
			assertThat(only.isClosed()).isFalse();
		}
	}

	@Test
	@Tag("slow")
	void sharesOneConnectionWithTheWitness() throws IOException {
		try (Relay relay = new Relay(url())) {
			HikariDataSource pool = pool();
			pool.setJdbcUrl(relay.url());
			Connections shared = connections(pool);
			JdbcContactPoints a = node(shared);
			a.verify(new LeaseTable(shared));
			a.register("shop", AT_A);
			assertThat(relay.connections()).isEqualTo(1);
		}
	}

	@Test
	void namesAllStatementsAndPrivilegesIfTheUserMayNotCreateTables() {
		Connections limited = connections(limitedPool());
		JdbcContactPoints a = node(limited);
		LeaseTable witness = new LeaseTable(limited);
		String message = assertThatExceptionOfType(TableRefusedException.class).isThrownBy(() -> a.verify(witness))
			.actual()
			.getMessage();
		List<String> statements = message.lines()
			.filter((line) -> line.contains("Create it with: "))
			.map((line) -> line.split("Create it with: ", 2)[1])
			.toList();
		assertThat(statements).hasSize(3).allSatisfy(jdbc()::execute);
		jdbc().execute("GRANT SELECT, INSERT, UPDATE ON clusterboot_lease TO application");
		jdbc().execute("GRANT SELECT, INSERT, UPDATE ON clusterboot_node TO application");
		assertThatExceptionOfType(TableRefusedException.class).isThrownBy(() -> a.verify(null))
			.withMessageContaining("SELECT, INSERT, UPDATE and DELETE");
		jdbc().execute("GRANT DELETE ON clusterboot_node TO application");
		a.verify(witness);
		a.register("shop", AT_A);
		assertThat(rows()).containsExactly(AT_A.toString());
	}

	@Test
	void keepsAllTablesInTheConfiguredSchema() {
		String quoted = (this.connections.call(Session::dialect) == Dialect.MYSQL) ? "`Shop-$1`" : "\"Shop-$1\"";
		try (Connections inSchema = new Connections(dataSource(), false, new Schema("Shop-$1", true))) {
			JdbcContactPoints a = node(inSchema);
			LeaseTable witness = new LeaseTable(inSchema);
			assertThatExceptionOfType(TableRefusedException.class).isThrownBy(() -> a.verify(witness))
				.withMessageContaining("CREATE TABLE IF NOT EXISTS " + quoted + ".clusterboot_node (");
			jdbc().execute("CREATE SCHEMA " + quoted);
			a.register("shop", AT_A);
			long token = witness.take(NAME, null, entry(A, 1)).orElseThrow();
			assertThat(witness.renew(NAME, token, entry(A, 2))).isTrue();
			for (Table table : Table.values()) {
				assertThat(jdbc().queryForList("SELECT * FROM " + quoted + "." + table.tableName())).isNotEmpty();
			}
			assertThat(start(AT_B).findContactPoints()).containsExactly(AT_B);
			assertThat(a.findContactPoints()).containsExactly(AT_A);
		}
	}

	@Test
	void theStatementsForMigrationsCreateTheSameTablesAndGrantEnough() throws IOException {
		Dialect dialect = this.connections.call(Session::dialect);
		List<String> migration = statements((dialect != Dialect.MYSQL) ? "postgresql.sql" : "mysql.sql");
		assertThat(migration).containsExactlyElementsOf(Stream.of(Table.values()).map(dialect::create).toList());
		Connections limited = connections(limitedPool());
		migration.forEach(jdbc()::execute);
		statements("grants.sql").forEach(jdbc()::execute);
		LeaseTable witness = new LeaseTable(limited);
		node(limited).verify(witness);
		assertThat(witness.supportsDeputies()).isTrue();
	}

	private static List<String> statements(String file) throws IOException {
		String script = Files.readString(Path.of("../../deploy/database", file));
		return Stream.of(script.replaceAll("(?m)^--.*", "").strip().split(";"))
			.map((statement) -> statement.strip().replaceAll("\\s+", " ").replace("( ", "(").replace(" )", ")"))
			.toList();
	}

	private JdbcContactPoints node(Connections connections) {
		return new JdbcContactPoints(connections, this.nanoTime::get);
	}

	private JdbcContactPoints start(NodeAddress address) {
		JdbcContactPoints node = node(this.connections);
		node.register("shop", address);
		return node;
	}

	private JdbcContactPoints start(DataSource dataSource, NodeAddress address) {
		JdbcContactPoints node = node(connections(dataSource));
		node.register("shop", address);
		return node;
	}

	private void pass(Duration time) {
		this.nanoTime.addAndGet(time.toNanos());
		jdbc().update("UPDATE clusterboot_node SET valid_until_micros = valid_until_micros - ?",
				time.toMillis() * 1000);
	}

	private void insert(List<String> addresses, int format, long expiry) {
		jdbc().update(
				"INSERT INTO clusterboot_node VALUES " + String.join(", ",
						Collections.nCopies(addresses.size(), "('shop', ?, " + format + ", ?, " + expiry + ")")),
				addresses.stream().flatMap((address) -> Stream.of(address, address)).toArray());
	}

	private long expiry() {
		return jdbc().queryForObject("SELECT MAX(valid_until_micros) FROM clusterboot_node", Long.class);
	}

	private List<String> rows() {
		return jdbc().queryForList("SELECT node_address FROM clusterboot_node", String.class);
	}

}
