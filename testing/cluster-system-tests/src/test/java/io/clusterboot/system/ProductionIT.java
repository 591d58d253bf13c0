package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.internal.stores.lease.ServerProcess;
import io.clusterboot.system.History.Work;
import io.clusterboot.system.RequestLoad.Outcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link Replica Replicas} with the configurations of the guides for deploying, each
 * on a host of its own. Only the rotation adds properties, for longer timeouts.
 */
@Tag("long")
@Tag("network")
class ProductionIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/**
	 * The time for which a load balancer still sends requests to a replica that stops.
	 */
	private static final Duration BALANCER_DELAY = Duration.ofMillis(500);

	private static final Duration INVOICE_PERIOD = Duration.ofSeconds(15);

	private static final int REQUESTS_PER_SECOND = 20;

	/** Three replicas, three updates of them, and a stranger. */
	private static final int HOSTS = 13;

	private static final Pattern WARNING = Pattern.compile("\\b(WARN|WARNING|ERROR)\\b");

	private static final String REFUSAL = "secret or the cluster name differs";

	private final String oldSecret = UUID.randomUUID().toString();

	private final String newSecret = UUID.randomUUID().toString();

	private final String strangeSecret = UUID.randomUUID().toString();

	/** All replicas so far. The next one runs on the host with the next index. */
	private final List<ClusterProcess> replicas = new ArrayList<>();

	private String name;

	private Path directory;

	private Journal journal;

	private ReplicaJar jar;

	private Network network;

	@BeforeEach
	void prepare(TestInfo test) throws IOException {
		this.name = test.getTestMethod().orElseThrow().getName();
		this.directory = Path.of("target", "deployments", this.name).toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.directory);
		this.journal = new Journal(Files.createFile(Files.createDirectories(this.directory).resolve("journal")));
		this.network = Network.create(HOSTS);
		this.jar = ReplicaJar.prepare();
	}

	@AfterEach
	void stop() {
		this.replicas.forEach(ClusterProcess::close);
		if (this.network != null) {
			this.network.close();
		}
	}

	@Test
	void secretRotatesOnMariaDb() throws Exception {
		int port = ServerProcess.freePort();
		String url = "jdbc:mariadb://%s:%d/shop?createDatabaseIfNotExist=true".formatted(this.network.machine(), port);
		try (ServerProcess server = new ServerProcess(this.directory, ServerProcess.find("mariadbd"),
				("--no-defaults --datadir=%s --socket=socket --bind-address=%s --port=%d --user=root"
						+ " --skip-grant-tables --skip-name-resolve --innodb-flush-log-at-trx-commit=0"
						+ " --innodb-log-file-size=4M")
					.formatted(Files.createDirectory(this.directory.resolve("data")), this.network.machine(), port))) {
			server.awaitAnswer(() -> DriverManager.getConnection(url).close());
			rotateSecret(url);
		}
	}

	@Test
	void configurationsForEcsCloudFoundryAndNomadFormACluster() throws Exception {
		try (PostgresServer server = startPostgres()) {
			for (Platform platform : List.of(Platform.ECS, Platform.CLOUD_FOUNDRY, Platform.NOMAD)) {
				create(platform, this.oldSecret).with("--replica.database=" + server.url());
			}
			formCluster();
		}
	}

	@Test
	void configurationsForMachinesAndComposeFormACluster() throws IOException {
		HostsFile names = new HostsFile(this.name);
		for (Platform platform : List.of(Platform.MACHINES, Platform.COMPOSE, Platform.MACHINES)) {
			ClusterProcess replica = create(platform, this.oldSecret);
			String hostName = "shop-" + this.replicas.size();
			names.put(hostName, replica.host());
			replica.named(hostName).on(names.seenFrom(replica.host()));
		}
		formCluster();
	}

	private PostgresServer startPostgres() throws IOException, InterruptedException {
		return PostgresServer.start(this.network.machine().address())
			.orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
	}

	/** Starts all replicas together, and waits for a cluster that runs a job. */
	private List<ClusterProcess> formCluster() {
		List<ClusterProcess> members = List.copyOf(this.replicas);
		members.forEach(ClusterProcess::start);
		awaitCluster(members);
		awaitRun(Workload.REPORT, Instant.now());
		assertThat(warnings(members)).as("warnings of the start").isEmpty();
		return members;
	}

	private void rotateSecret(String database) throws IOException {
		for (int i = 0; i < 3; i++) {
			createWithDatabase(database, this.oldSecret);
		}
		List<ClusterProcess> members = new ArrayList<>(formCluster());
		String clusterId = awaitCluster(members);
		Instant begin = Instant.now();
		ClusterProcess stranger = createWithDatabase(database, this.strangeSecret).start();
		Fleet.until(() -> warnings(List.of(stranger)).stream().anyMatch((line) -> line.contains(REFUSAL)), TIMEOUT,
				() -> stranger + " says why it stays out");
		try (RequestLoad load = new RequestLoad(REQUESTS_PER_SECOND)) {
			members.forEach(load::add);
			load.start();
			update(members, load, database, this.oldSecret, this.newSecret);
			update(members, load, database, this.newSecret, this.oldSecret);
			update(members, load, database, this.newSecret);
			check(load.finish());
		}
		assertThat(awaitCluster(members)).as("id of the cluster").isEqualTo(clusterId);
		checkJobs(begin);
		checkStaysOut(stranger);
		checkLogs(stranger);
	}

	/**
	 * Replaces each member, the oldest first, by a replica on a new host. The old host
	 * then answers nothing.
	 */
	private void update(List<ClusterProcess> members, RequestLoad load, String database, String secret,
			String... accepted) throws IOException {
		for (ClusterProcess old : List.copyOf(members)) {
			ClusterProcess replica = createWithDatabase(database, secret, accepted).start();
			Fleet.until(() -> replica.isListening() && replica.isReady(), TIMEOUT, () -> replica + " is ready");
			load.add(replica);
			members.add(replica);
			load.remove(old, BALANCER_DELAY);
			old.signal("TERM");
			assertThat(old.awaitExit(TIMEOUT)).as("exit code of %s", old).contains(143);
			members.remove(old);
			this.network.lose(1, List.of(old.host()), IntStream.range(0, HOSTS).mapToObj(this.network::host).toList());
		}
	}

	private static void check(List<Outcome> outcomes) {
		assertThat(outcomes).filteredOn(Outcome::isFailed).as("failed requests of %d", outcomes.size()).isEmpty();
		assertThat(outcomes.stream().map(Outcome::node).distinct()).as("replicas that answered").hasSize(HOSTS - 1);
		Fleet.assertWithin("rotation of the secret, slowest of " + outcomes.size() + " requests",
				outcomes.stream().map(Outcome::taken).max(Comparator.naturalOrder()).orElseThrow(),
				ClusterProcess.PATIENT_CALL_TIMEOUT);
	}

	private void checkJobs(Instant begin) {
		Instant end = Instant.now();
		awaitRun(Workload.INVOICES, end.minus(INVOICE_PERIOD));
		awaitRun(Workload.REPORT, end);
		History history = history();
		assertThat(history.violations()).as("violations in %s", this.directory).isEmpty();
		RunsByDueTime runs = new RunsByDueTime(INVOICE_PERIOD);
		history.of(Workload.INVOICES).forEach((run) -> runs.add(run.due(), "process " + run.process()));
		runs.assertNoneRepeated();
		runs.assertNoneLost(begin, end);
	}

	private void checkStaysOut(ClusterProcess stranger) {
		assertThat(stranger.readiness()).as("readiness of %s", stranger).hasValue(503);
		assertThat(stranger.report().orElseThrow().leader()).as("leader of %s", stranger).isEmpty();
		assertThat(history().all()).extracting(Work::process)
			.as("processes that worked")
			.doesNotContain(stranger.pid());
	}

	private void checkLogs(ClusterProcess stranger) {
		List<ClusterProcess> others = this.replicas.stream().filter((replica) -> !replica.equals(stranger)).toList();
		assertThat(warnings(others)).as("warnings that are not about %s", stranger)
			.allMatch((line) -> line.contains(stranger.host().address()));
		for (ClusterProcess other : others) {
			assertThat(others).as("replicas that report a split from %s", other)
				.noneMatch((replica) -> replica.hasLogged(Alarms.SPLIT, other.address()));
		}
		for (ClusterProcess replica : this.replicas) {
			assertThat(String.join("\n", replica.log()) + replica.report().map(ClusterReport::json))
				.as("log and endpoint of %s", replica)
				.doesNotContain(this.oldSecret, this.newSecret, this.strangeSecret);
		}
	}

	/** Waits until replicas are all members of one cluster, and returns its id. */
	private static String awaitCluster(List<ClusterProcess> members) {
		// Requests would take processor time from the replicas that start.
		Fleet.until(() -> members.stream().allMatch(ClusterProcess::isListening), TIMEOUT, () -> members + " listen");
		// This fleet has no processes to end.
		try (Fleet fleet = new Fleet(List.of())) {
			fleet.awaitCluster(members, TIMEOUT);
		}
		ClusterReport report = members.get(0).report().orElseThrow();
		assertThat(members).allMatch((member) -> report.member(member.address()).isPresent());
		return report.clusterId();
	}

	private void awaitRun(String job, Instant dueAfter) {
		Fleet.until(() -> history().of(job).stream().anyMatch((run) -> run.due().isAfter(dueAfter)), TIMEOUT,
				() -> "a run of " + job);
	}

	private History history() {
		return new History(this.journal.read(), List.of());
	}

	private static List<String> warnings(List<ClusterProcess> replicas) {
		return replicas.stream()
			.flatMap((replica) -> replica.log()
				.stream()
				.filter(WARNING.asPredicate())
				.map((line) -> replica.name() + ": " + line))
			.toList();
	}

	private ClusterProcess createWithDatabase(String database, String secret, String... accepted) throws IOException {
		ClusterProcess replica = create(Platform.DATABASE, secret).patient()
			.with("--replica.database=" + database, "--replica.checkout=true");
		for (int i = 0; i < accepted.length; i++) {
			replica.withEnvironment(Map.of("CLUSTERBOOT_SECURITY_ACCEPTEDSECRETS_" + i, accepted[i]));
		}
		return replica;
	}

	private ClusterProcess create(Platform platform, String secret) throws IOException {
		int index = this.replicas.size();
		Host host = this.network.host(index);
		Path file = Files.writeString(this.directory.resolve(index + ".yml"), platform.configuration());
		ClusterProcess replica = this.jar.create(this.name + "-" + index, this.directory.resolve("journal"))
			.on(host)
			.withoutClusterArguments(platform.clusterPort())
			.withEnvironment(platform.environment(secret, host))
			.with("--spring.config.additional-location=" + file)
			// An attempt before the cluster has formed would rightly cause a warning.
			.with("--replica.locks=" + secret.equals(this.strangeSecret));
		this.replicas.add(replica);
		return replica;
	}

}
