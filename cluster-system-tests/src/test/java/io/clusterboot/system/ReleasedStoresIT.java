package io.clusterboot.system;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.internal.stores.kubernetes.FakeApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks format version 1 of the witnesses: both builds store the same, and each of them
 * continues with what the other one has stored.
 */
class ReleasedStoresIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private static final int LONG_SECONDS = 600;

	/** The columns with their types, and the keys. */
	private static final String TABLE = """
			SELECT concat_ws(' ', attname, format_type(atttypid, atttypmod), CASE WHEN attnotnull THEN 'NOT NULL' END)
			FROM pg_attribute WHERE attrelid = 'clusterboot_lease'::regclass AND attnum > 0
			UNION ALL
			SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'clusterboot_lease'::regclass""";

	private static final String ROWS = "SELECT concat_ws(' ', lease_owner, lease_token) FROM clusterboot_lease";

	@TempDir
	private Path directory;

	@Test
	void bothBuildsShareTheTable() throws Exception {
		Shop shop = new Shop(this.directory);
		try (PostgresServer server = PostgresServer.start().orElseThrow();
				Fleet fleet = new Fleet(List.of(shop.node("table-released", Build.RELEASED, server.url()),
						shop.node("table-present", Build.PRESENT, server.url())))) {
			Database database = new Database(server.url());
			Map<Build, Store> stores = start(fleet);
			Map<Build, List<String>> tables = new EnumMap<>(Build.class);
			Map<Build, List<String>> rows = new EnumMap<>(Build.class);
			for (Build creator : Build.values()) {
				database.execute("DROP TABLE IF EXISTS clusterboot_lease");
				// A store that remembers a token continues above it, so each turn has its
				// own lease.
				takeTurns("shop-" + creator, stores.get(creator), stores.get(creator.other()));
				tables.put(creator, database.query(TABLE));
				rows.put(creator, database.query(ROWS + " WHERE lease_name = 'shop-" + creator + "'"));
			}
			assertThat(tables.get(Build.PRESENT)).as("the table")
				.containsExactlyInAnyOrderElementsOf(tables.get(Build.RELEASED));
			assertThat(rows.get(Build.PRESENT)).as("its rows").hasSize(1).isEqualTo(rows.get(Build.RELEASED));
		}
	}

	@Test
	void bothBuildsShareTheKubernetesLease() throws IOException {
		Shop shop = new Shop(this.directory);
		try (FakeApiServer api = new FakeApiServer(this.directory);
				Fleet fleet = new Fleet(List.of(shop.node("lease-released", Build.RELEASED),
						shop.node("lease-present", Build.PRESENT)))) {
			fleet.nodes()
				.forEach((node) -> node.with("--clusterboot.kubernetes.lease=true",
						"--clusterboot.kubernetes.api-server=" + api.url(),
						"--clusterboot.kubernetes.service-account-directory=" + this.directory));
			Map<Build, Store> stores = start(fleet);
			for (Build creator : Build.values()) {
				// The second name is not valid in Kubernetes, and is stored as its hash.
				takeTurns((creator == Build.RELEASED) ? "shop" : "Shop_2", stores.get(creator),
						stores.get(creator.other()));
			}
			Map<Build, ObjectNode> leases = new EnumMap<>(Build.class);
			for (Build creator : Build.values()) {
				api.deleteLeases();
				stores.get(creator).acquire("new", "first", LONG_SECONDS);
				ObjectNode lease = api.lease("clusterboot-new");
				lease.withObject("metadata").remove("resourceVersion");
				ObjectNode spec = lease.withObject("spec");
				spec.put("renewTime", spec.path("renewTime").asString("").replaceAll("\\d", "0"));
				leases.put(creator, lease);
			}
			assertThat((Object) leases.get(Build.PRESENT)).as("the Lease").isEqualTo(leases.get(Build.RELEASED));
		}
	}

	/** Starts two clusters of one node, which need no witness themselves. */
	private static Map<Build, Store> start(Fleet fleet) {
		fleet.nodes().forEach((node) -> node.withSeeds(List.of(node)).start());
		fleet.nodes().forEach((node) -> fleet.awaitCluster(List.of(node), TIMEOUT.multipliedBy(5)));
		return Map.of(Build.RELEASED, new Store(fleet.node(0)), Build.PRESENT, new Store(fleet.node(1)));
	}

	/** Passes a lease on by a release, and back by its expiry. */
	private static void takeTurns(String name, Store first, Store second) {
		long token = first.acquire(name, "first", LONG_SECONDS).asLong();
		assertThat(second.acquire(name, "second", LONG_SECONDS).isNull()).as("a valid lease is refused").isTrue();
		assertThat(second.acquire(name, "first", LONG_SECONDS).asLong()).as("token after a renewal").isEqualTo(token);
		first.release(name, token);
		assertThat(second.acquire(name, "second", 1).asLong()).as("token after a release").isEqualTo(token + 1);
		Fleet.until(() -> first.acquire(name, "first", LONG_SECONDS).asLong(0) == token + 2, TIMEOUT,
				() -> first + " acquires the expired lease with the next token");
	}

	/** The {@code LeaseStore} of a node. */
	private record Store(ClusterProcess node) {

		/** Returns the token, or a JSON null if another owner has the lease. */
		JsonNode acquire(String name, String owner, int seconds) {
			return send("PUT", name + "?owner=" + owner + "&seconds=" + seconds).required("token");
		}

		void release(String name, long token) {
			send("DELETE", name + "?token=" + token);
		}

		private JsonNode send(String method, String lease) {
			HttpResponse<String> response = Shop.send(this.node, method, "/leases/" + lease, "");
			assertThat(response.statusCode()).as("%s %s at %s: %s", method, lease, this.node, response.body())
				.isEqualTo(200);
			return JsonMapper.shared().readTree(response.body());
		}

	}

}
