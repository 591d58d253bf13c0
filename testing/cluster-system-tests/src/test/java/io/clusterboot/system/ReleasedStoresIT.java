package io.clusterboot.system;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

import javax.sql.DataSource;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.feature.Suspension;
import io.clusterboot.internal.splits.VoteWithheldException;
import io.clusterboot.internal.stores.jdbc.Connections;
import io.clusterboot.internal.stores.jdbc.JdbcContactPoints;
import io.clusterboot.internal.stores.jdbc.LeaseTable;
import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.internal.stores.jdbc.SuspensionTable;
import io.clusterboot.internal.stores.kubernetes.FakeApiServer;
import io.clusterboot.internal.stores.kubernetes.KubernetesLeaseStore;
import io.clusterboot.internal.stores.kubernetes.SuspensionAnnotation;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Checks format version 1 of the tables and the Kubernetes Lease: both builds store the
 * same, and each of them continues with what the other one has stored. The present build
 * also continues with the fixtures. Each was recorded from a build of the commit that
 * introduced its format, and after which its folder is named, so it never changes.
 */
class ReleasedStoresIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private static final int LONG_SECONDS = 600;

	/** The columns of a table with their types, and the keys. */
	private static final String DEFINITION = """
			SELECT concat_ws(' ', attname, format_type(atttypid, atttypmod), CASE WHEN attnotnull THEN 'NOT NULL' END)
			FROM pg_attribute WHERE attrelid = '%1$s'::regclass AND attnum > 0
			UNION ALL
			SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = '%1$s'::regclass
			ORDER BY 1""";

	private static final String LEASE_ROWS = "SELECT concat_ws(' ', lease_owner, lease_token) FROM clusterboot_lease "
			+ "ORDER BY lease_name";

	/** The token and the times differ between two runs, so they stand as differences. */
	private static final String ENTRY_ROWS = """
			SELECT concat_ws(' ', format_version, for_token - lease_token,
				for_until_micros - CAST(EXTRACT(EPOCH FROM valid_until) * 1000000 AS BIGINT), entry_version, deputies,
				for_until_micros - short_until_micros, token_bound, keys_free)
			FROM clusterboot_lease_entry JOIN clusterboot_lease USING (lease_name)""";

	/** Each node renews its row every 10 s, for 30 s. */
	private static final String NODE_ROWS = """
			SELECT concat_ws(' ', cluster_name, regexp_replace(node_id, '[0-9a-f]', '0', 'g'), format_version,
				node_address, valid_until_micros / 1000000 - EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) BETWEEN 0 AND 31)
			FROM clusterboot_node""";

	/** The time at which the recorded suspensions were written, in ms since 1970. */
	private static final long SUSPENDED_AT = 1799578910000L;

	/** The system identifier of the PostgreSQL that has the recorded rows of servers. */
	private static final String RECORDED_DATABASE = "7729132567816299944";

	@TempDir
	private static Path directory;

	@AutoClose
	private static PostgresServer server;

	private static Database database;

	@AutoClose
	private static FakeApiServer api;

	@AutoClose
	private static Fleet fleet;

	private static final Map<Build, Store> tables = new EnumMap<>(Build.class);

	private static final Map<Build, Store> leases = new EnumMap<>(Build.class);

	/**
	 * Starts a cluster of one node for each build, which needs no witness itself. Each
	 * node also registers as a contact point, in a schema of its own.
	 */
	@BeforeAll
	static void start() throws Exception {
		server = PostgresServer.start().orElseThrow();
		database = new Database(server.url());
		api = new FakeApiServer(directory);
		Shop shop = new Shop(directory);
		for (Build build : Build.values()) {
			database.execute("CREATE SCHEMA " + build);
			ClusterProcess node = shop.node("stores-" + build, build, schemaOf(build).url())
				.with("--shop.witness-url=" + server.url(), "--clusterboot.contact-points.jdbc=true",
						"--clusterboot.quorum.mode=none", "--clusterboot.kubernetes.lease=true",
						"--clusterboot.kubernetes.api-server=" + api.url(),
						"--clusterboot.kubernetes.service-account-directory=" + directory);
			tables.put(build, new Store(node, "table"));
			leases.put(build, new Store(node, "lease"));
		}
		fleet = new Fleet(tables.values().stream().map(Store::node).toList());
		fleet.nodes().forEach((node) -> node.withSeeds(List.of(node)).start());
		fleet.nodes().forEach((node) -> fleet.awaitCluster(List.of(node), TIMEOUT.multipliedBy(2)));
	}

	private static Database schemaOf(Build build) {
		return new Database(server.url() + "?currentSchema=" + build);
	}

	@Test
	void bothBuildsShareTheTableOfLeases() {
		assertBothStoreTheSame((creator) -> {
			dropTables();
			// A store that remembers a token continues above it, so each turn has its
			// own lease.
			takeTurns("shop-" + creator, tables.get(creator), tables.get(creator.other()));
			return List.of(definition(database, "clusterboot_lease"), database.query(LEASE_ROWS));
		});
	}

	@Test
	void bothBuildsShareTheTableOfEntries() {
		assertBothStoreTheSame((creator) -> {
			dropTables();
			takeTurnsWithEntries("entry-" + creator, tables.get(creator), tables.get(creator.other()));
			List<String> rows = database.query(ENTRY_ROWS);
			assertThat(rows).hasSize(1);
			return List.of(definition(database, "clusterboot_lease_entry"), rows);
		});
	}

	/** The update without seed nodes lets the builds find each other in this table. */
	@Test
	void bothBuildsWriteTheSameTableOfNodes() {
		assertBothStoreTheSame((creator) -> {
			Database schema = schemaOf(creator);
			String row = "processes 00000000-0000-0000-0000-000000000000 1 " + leases.get(creator).node().address()
					+ " t";
			Fleet.until(() -> schema.query(NODE_ROWS).equals(List.of(row)), TIMEOUT,
					() -> "the row " + row + " in " + schema.query(NODE_ROWS));
			return definition(schema, "clusterboot_node");
		});
	}

	@Test
	void bothBuildsShareTheKubernetesLease() {
		assertBothStoreTheSame((creator) -> {
			// The second name is not valid in Kubernetes, and is stored as its hash.
			takeTurns((creator == Build.RELEASED) ? "shop" : "Shop_2", leases.get(creator),
					leases.get(creator.other()));
			api.deleteLeases();
			leases.get(creator).acquire("new", "first", LONG_SECONDS);
			return withoutTime(api.lease("clusterboot-new"));
		});
	}

	@Test
	void bothBuildsShareTheAnnotationsOfTheLease() {
		assertBothStoreTheSame((creator) -> {
			api.deleteLeases();
			takeTurnsWithEntries("entry", leases.get(creator), leases.get(creator.other()));
			ObjectNode lease = api.lease("clusterboot-entry");
			String annotations = lease.requiredAt("/metadata/annotations")
				.toString()
				.replace(lease.requiredAt("/spec/renewTime").asString(), "time")
				.replace(lease.requiredAt("/spec/leaseTransitions").asString(), "token");
			return JsonMapper.shared().readTree(annotations);
		});
	}

	@Test
	void opensTheRecordedTableOfLeases() {
		Store store = tables.get(Build.PRESENT);
		dropTables();
		store.acquire("created", "first", LONG_SECONDS);
		List<String> created = definition(database, "clusterboot_lease");
		dropTables();
		database.execute(fixture("439da3da/clusterboot_lease.sql"));
		// As if the rows had just been written.
		database.execute("UPDATE clusterboot_lease SET valid_until = valid_until + "
				+ "(SELECT CURRENT_TIMESTAMP - valid_until FROM clusterboot_lease WHERE lease_name = 'expired')");
		assertThat(created).as("the table").isEqualTo(definition(database, "clusterboot_lease"));
		assertContinuesWithTheRecordedLeases(store);
	}

	@Test
	void opensTheRecordedKubernetesLeases() {
		Store store = leases.get(Build.PRESENT);
		api.deleteLeases();
		store.acquire("created", "first", LONG_SECONDS);
		ObjectNode created = withoutTime(api.lease("clusterboot-created"));
		restoreLeases("439da3da/leases.json");
		assertThat((Object) created).as("the Lease").isEqualTo(withoutTime(api.lease("clusterboot-created")));
		assertContinuesWithTheRecordedLeases(store);
	}

	@Test
	void opensTheRecordedTableOfEntries() {
		Store store = tables.get(Build.PRESENT);
		dropTables();
		store.send("PUT", "created/entry?owner=first&version=1");
		List<String> created = definition(database, "clusterboot_lease_entry");
		restoreTables();
		assertThat(created).as("the table").isEqualTo(definition(database, "clusterboot_lease_entry"));
		assertContinuesWithTheRecordedEntries(store, 63469212, 63469213);
	}

	@Test
	void opensTheRecordedAnnotationsOfTheLease() {
		restoreLeases("3b0a1ecd/leases.json");
		assertContinuesWithTheRecordedEntries(leases.get(Build.PRESENT), 63469218, 63469218);
	}

	@Test
	void opensTheRecordedTableOfNodes() {
		restoreTables();
		assertThat(definition(schemaOf(Build.PRESENT), "clusterboot_node")).as("the table")
			.isEqualTo(definition(database, "clusterboot_node"));
		NodeAddress self = new NodeAddress("second", 7946);
		try (Connections connections = new Connections(dataSource(), false)) {
			JdbcContactPoints contactPoints = new JdbcContactPoints(connections);
			contactPoints.register("shop", self);
			assertThat(contactPoints.findContactPoints()).containsExactly(self, new NodeAddress("first", 7946));
		}
	}

	/** The suspensions are a pause, a lifted pause and a {@code lockAtLeastFor}. */
	@Test
	void opensTheRecordedRowsOfSuspensions() {
		dropTables();
		database.execute(fixture("b6dfe1ab/suspensions.sql"));
		try (LeaseTable table = new LeaseTable(dataSource(), false)) {
			assertThat(new SuspensionTable(table, "processes").read(SUSPENDED_AT)).containsExactlyInAnyOrder(
					new Suspension("XAvp6RVaaeqiIQUz.", 1799578873344L, 7258118400000L, 7258118400000L),
					new Suspension("vvMHc0yCLKTLKYyu.", 1799578873656L, 0, 1800183673656L),
					new Suspension("yTsvoT_9mi3dWOgl", 1799578873738L, 4391578873736L, 4391578873736L));
		}
	}

	@Test
	void opensTheRecordedSuspensionsOfTheLease() {
		restoreLeases("b6dfe1ab/leases.json");
		KubernetesLeaseStore store = new KubernetesLeaseStore(api.patientClient(true, directory), System::nanoTime);
		assertThat(new SuspensionAnnotation(store, "processes").read(SUSPENDED_AT)).containsExactlyInAnyOrder(
				new Suspension("XAvp6RVaaeqiIQUz.", 1799578903014L, 7258118400000L, 7258118400000L),
				new Suspension("vvMHc0yCLKTLKYyu.", 1799578905269L, 0, 1800183705269L),
				new Suspension("yTsvoT_9mi3dWOgl", 1799578907353L, 4391578907346L, 4391578907346L));
	}

	/** The ids are hashes, which an application must derive from the same names. */
	@Test
	void applicationFindsItsWorkInTheRecordedSuspensions(@TempDir Path files) throws IOException {
		dropTables();
		database.execute(fixture("b6dfe1ab/suspensions.sql"));
		ClusterProcess node = new Shop(files).node("suspensions", Build.PRESENT, server.url());
		node.withSeeds(List.of(node)).with("--clusterboot.quorum.mode=witness");
		try (Fleet alone = new Fleet(List.of(node))) {
			alone.startAndAgree();
			awaitJob(node, "export", (job) -> job.has("lastRun"));
			awaitJob(node, "report", (job) -> job.path("paused").asBoolean(false));
			Fleet.untilAnswered(() -> MixedCluster.sendsMailing(node, "autumn"), TIMEOUT, () -> "a new mailing");
			assertThat(MixedCluster.sendsMailing(node, "spring")).as("the recorded mailing is sent again").isFalse();
		}
	}

	private static void awaitJob(ClusterProcess node, String name, Predicate<JsonNode> condition) {
		String path = "/actuator/cluster/jobs/" + name;
		Fleet.untilAnswered(() -> node.get(path).filter(condition).isPresent(), TIMEOUT,
				() -> "the recorded state of " + name + " in " + node.get(path));
	}

	@Test
	void opensTheRecordedRowOfAServerThatVotes() {
		String name = restoreServers();
		vote("asynchronous");
		assertThat(serverRow("asynchronous")).isEqualTo("ASYNCHRONOUS " + name + " 1");
	}

	/** This server has no standby, so it has given up that of the record. */
	@Test
	void opensTheRecordedRowOfASynchronousServer() {
		String name = restoreServers();
		assertWaitsForTheFirstNode("synchronous");
		assertThat(serverRow("synchronous")).isEqualTo("FAILED_OVER " + name + " 2");
	}

	@Test
	void opensTheRecordedRowOfAServerThatWaits() {
		String name = restoreServers();
		long answeredAfter = 1799578948002362L;
		String renewal = "UPDATE clusterboot_node SET valid_until_micros = %d WHERE node_address = 'first:7946'";
		database.execute(renewal.formatted(answeredAfter));
		assertWaitsForTheFirstNode("failed-over");
		assertThat(serverRow("failed-over")).isEqualTo("FAILED_OVER " + name + " 2");
		database.execute(renewal.formatted(answeredAfter + 1));
		vote("failed-over");
		assertThat(serverRow("failed-over")).isEqualTo("ASYNCHRONOUS " + name + " 3");
	}

	/** Restores the rows as if this server had written them, and returns its name. */
	private static String restoreServers() {
		String identifier = database.query("SELECT system_identifier FROM pg_control_system()").get(0);
		dropTables();
		database.execute(fixture("b6dfe1ab/servers.sql").replace(RECORDED_DATABASE, identifier)
			.replace("/00000002/", "/00000001/"));
		return identifier + "/00000001/";
	}

	private static void assertWaitsForTheFirstNode(String cluster) {
		assertThatExceptionOfType(VoteWithheldException.class).isThrownBy(() -> vote(cluster))
			.withMessageContaining("first:7946")
			.withMessageNotContaining("second:7946");
	}

	/** Asks for the lease as a node that has just started. */
	private static void vote(String cluster) {
		try (LeaseTable table = new LeaseTable(dataSource(), false)) {
			new JdbcContactPoints(table).register(cluster, new NodeAddress("third", 7946));
			table.read(cluster);
		}
	}

	/** Returns the state, the server and the generation. */
	private static String serverRow(String cluster) {
		return database
			.query("SELECT lease_owner || ' ' || lease_token FROM clusterboot_lease WHERE lease_name = '#server:%s'"
				.formatted(cluster))
			.get(0);
	}

	private static DataSource dataSource() {
		return new DriverManagerDataSource(server.url(), "postgres", "");
	}

	/** Restores all three tables, as if their rows had just been written. */
	private static void restoreTables() {
		dropTables();
		database.execute(fixture("3b0a1ecd/tables.sql"));
		String micros = database.query("""
				SELECT CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000000 AS BIGINT) - for_until_micros
				FROM clusterboot_lease_entry WHERE lease_name = 'free'""").get(0);
		database.execute("""
				UPDATE clusterboot_lease SET valid_until = valid_until + INTERVAL '%1$s microseconds';
				UPDATE clusterboot_lease_entry
				SET for_until_micros = for_until_micros + %1$s, short_until_micros = short_until_micros + %1$s;
				UPDATE clusterboot_node SET valid_until_micros = valid_until_micros + %1$s""".formatted(micros));
	}

	private static void restoreLeases(String fixture) {
		api.deleteLeases();
		JsonMapper.shared().readTree(fixture(fixture)).forEach((lease) -> api.restore((ObjectNode) lease));
	}

	private static String fixture(String name) {
		return Build.PRESENT.read("cluster-system-tests/src/test/resources/" + name);
	}

	/** The owner "first" has taken both leases, for 20,000 and 21,000 days. */
	private static void assertContinuesWithTheRecordedEntries(Store store, long heldToken, long freeToken) {
		JsonNode held = store.send("GET", "taken/entry");
		assertThat(describe(held)).isEqualTo("first:7946#1 %d 3 [north:7946#1, south:7946#1] 3000 false", heldToken);
		assertThat(Duration.parse(held.required("shortLeft").asString()).toDays()).isBetween(19_999L, 20_000L);
		assertThat(Duration.parse(held.required("longLeft").asString()).toDays()).isBetween(20_999L, 21_000L);
		JsonNode free = store.send("GET", "free/entry");
		assertThat(describe(free)).isEqualTo(" %d 3 [] 3000 true", freeToken);
		String revision = URLEncoder.encode(free.required("revision").asString(), StandardCharsets.UTF_8);
		assertThat(
				store.send("PUT", "free/entry?owner=second&version=4&revision=" + revision).required("token").asLong())
			.as("token after a release")
			.isEqualTo(freeToken + 1);
	}

	/** The owner "first" has acquired each of these leases with the token 2. */
	private static void assertContinuesWithTheRecordedLeases(Store store) {
		assertThat(store.acquire("Held_1", "second", LONG_SECONDS).isNull()).as("a valid lease is refused").isTrue();
		assertThat(store.acquire("Held_1", "first", LONG_SECONDS).asLong()).as("token after a renewal").isEqualTo(2);
		assertThat(store.acquire("released", "second", LONG_SECONDS).asLong()).as("token after a release").isEqualTo(3);
		Fleet.until(() -> store.acquire("expired", "second", LONG_SECONDS).asLong(0) == 3, TIMEOUT,
				() -> store + " acquires the expired lease with the next token");
	}

	/** Compares what is stored after each build has been the first to write. */
	private static void assertBothStoreTheSame(Function<Build, Object> stored) {
		Object released = stored.apply(Build.RELEASED);
		assertThat(stored.apply(Build.PRESENT)).isEqualTo(released);
	}

	private static void dropTables() {
		database.execute("DROP TABLE IF EXISTS clusterboot_lease, clusterboot_lease_entry, clusterboot_node");
	}

	private static List<String> definition(Database schema, String table) {
		return schema.query(DEFINITION.formatted(table));
	}

	private static ObjectNode withoutTime(ObjectNode lease) {
		lease.withObject("metadata").remove("resourceVersion");
		ObjectNode spec = lease.withObject("spec");
		spec.put("renewTime", spec.path("renewTime").asString("").replaceAll("\\d", "0"));
		return lease;
	}

	/** Passes a lease on by a release, and back by its expiry. */
	private static void takeTurns(String name, Store first, Store second) {
		long token = first.acquire(name, "first", LONG_SECONDS).asLong();
		assertThat(second.acquire(name, "second", LONG_SECONDS).isNull()).as("a valid lease is refused").isTrue();
		assertThat(second.acquire(name, "first", LONG_SECONDS).asLong()).as("token after a renewal").isEqualTo(token);
		first.send("DELETE", name + "?token=" + token);
		assertThat(second.acquire(name, "second", 1).asLong()).as("token after a release").isEqualTo(token + 1);
		Fleet.until(() -> first.acquire(name, "first", LONG_SECONDS).asLong(0) == token + 2, TIMEOUT,
				() -> first + " acquires the expired lease with the next token");
	}

	/** Each store reads all parts of the entry that the other one has written. */
	private static void takeTurnsWithEntries(String name, Store first, Store second) {
		String entry = name + "/entry";
		long token = first.send("PUT", entry + "?owner=first&version=1").required("token").asLong();
		JsonNode held = second.send("GET", entry);
		assertThat(describe(held)).isEqualTo("first:7946#1 %d 1 [north:7946#1, south:7946#1] 1000 false", token);
		assertThat(Duration.parse(held.required("shortLeft").asString())).isBetween(Duration.ofMinutes(8),
				Duration.ofMinutes(10));
		assertThat(Duration.parse(held.required("longLeft").asString())).isBetween(Duration.ofMinutes(58),
				Duration.ofHours(1));
		second.send("DELETE", entry + "?owner=first&token=" + token);
		JsonNode free = first.send("GET", entry);
		assertThat(describe(free)).isEqualTo(" %d 1 [] 1000 true", token);
		String revision = URLEncoder.encode(free.required("revision").asString(), StandardCharsets.UTF_8);
		assertThat(first.send("PUT", entry + "?owner=second&version=2&revision=" + revision).required("token").asLong())
			.as("token after a release")
			.isEqualTo(token + 1);
	}

	private static String describe(JsonNode reading) {
		return "%s %s %s %s %s %s".formatted(reading.required("holder").asString(), reading.required("token"),
				reading.required("version"),
				reading.required("deputies").valueStream().map(JsonNode::asString).toList(),
				reading.required("tokenBound"), reading.required("keysFree"));
	}

	/** A {@code DeputyLeaseStore} of a node. */
	private record Store(ClusterProcess node, String kind) {

		/** Returns the token, or a JSON null if another owner has the lease. */
		JsonNode acquire(String name, String owner, int seconds) {
			return send("PUT", name + "?owner=" + owner + "&seconds=" + seconds).required("token");
		}

		JsonNode send(String method, String lease) {
			return Shop.call(this.node, method, "/stores/" + this.kind + "/" + lease);
		}

	}

}
