package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.system.History.Freeze;
import io.clusterboot.system.History.Work;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

import org.springframework.util.FileSystemUtils;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@link Replica Replicas} on the hosts of a {@link Network}, the faults that they can
 * suffer, and the {@link History} of their work. No address is a loopback address, so the
 * rules between machines apply.
 */
final class Deployment implements AutoCloseable {

	/** Longer than the long lease and the start of all processes on a busy machine. */
	static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final int DEFAULT_PORT = 7946;

	private final String name;

	private final ReplicaJar jar;

	private final Network network;

	private final Path directory;

	private final Journal journal;

	private final Fleet fleet;

	private final List<ClusterProcess> replicas;

	private final List<Freeze> freezes = new CopyOnWriteArrayList<>();

	private @Nullable PostgresServer database;

	/**
	 * Prepares the replicas. Skips the test if a program or a right is missing.
	 * @param name the name of the logs, and of the directory with the journal
	 */
	Deployment(String name, Topology topology, int replicas) throws IOException, InterruptedException {
		this(name, topology, replicas, 0);
	}

	/** The same with further members, each of which is a {@link Bystander}. */
	Deployment(String name, Topology topology, int replicas, int bystanders) throws IOException, InterruptedException {
		Firewall.assumeInstalled();
		this.name = name + "-" + topology.name().toLowerCase(Locale.ROOT);
		this.directory = Path.of("target", "deployments", this.name).toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.directory);
		Path file = Files.createFile(Files.createDirectories(this.directory).resolve("journal"));
		this.journal = new Journal(file);
		this.jar = ReplicaJar.prepare();
		this.network = Network.create(replicas + bystanders);
		this.replicas = IntStream.range(0, replicas)
			.mapToObj((i) -> this.jar.create(this.name + "-" + i, file).on(this.network.host(i)))
			.toList();
		Stream<ClusterProcess> others = IntStream.range(replicas, replicas + bystanders)
			.mapToObj((i) -> Bystander.create(this.jar, this.name + "-bystander-" + i).on(this.network.host(i)));
		this.fleet = new Fleet(Stream.concat(this.replicas.stream(), others).toList());
		if (topology == Topology.SEEDS) {
			members().forEach((node) -> node.withSeeds(nodes().subList(0, 3)));
		}
		else if (topology == Topology.DATABASE) {
			provideDatabase();
			String secret = UUID.randomUUID().toString();
			members().forEach((node) -> node.withoutClusterArguments(DEFAULT_PORT)
				.with("--clusterboot.contact-points.jdbc=true", "--clusterboot.security.secret=" + secret));
		}
		else {
			provideDatabase();
			String addresses = String.join(",", nodes().stream().map(ClusterProcess::address).toList());
			members().forEach(
					(node) -> node.with("--clusterboot.quorum.mode=witness", "--replica.contact-points=" + addresses));
		}
	}

	/** Gives the replicas a database unless they have one, and returns its URL. */
	String provideDatabase() throws IOException, InterruptedException {
		if (this.database == null) {
			this.database = PostgresServer.start(this.network.machine().address())
				.orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
			members().forEach((node) -> node.with("--replica.database=" + database().url()));
		}
		return database().url();
	}

	/** Returns the replicas. */
	List<ClusterProcess> nodes() {
		return this.replicas;
	}

	List<ClusterProcess> bystanders() {
		return members().subList(nodes().size(), members().size());
	}

	/** Returns the replicas and the bystanders. */
	List<ClusterProcess> members() {
		return this.fleet.nodes();
	}

	List<ClusterProcess> without(ClusterProcess node) {
		return nodes().stream().filter((other) -> !other.equals(node)).toList();
	}

	List<ClusterProcess> membersWithout(ClusterProcess node) {
		return this.fleet.without(node);
	}

	Fleet fleet() {
		return this.fleet;
	}

	/** Starts some replicas, and waits until they are ready. */
	void start(List<ClusterProcess> some) {
		some.forEach(ClusterProcess::start);
		some.forEach(Deployment::awaitReady);
	}

	static void awaitReady(ClusterProcess node) {
		Fleet.untilAnswered(() -> {
			assertThat(node.isAlive()).as("%s runs", node).isTrue();
			return node.isListening() && node.isReady();
		}, TIMEOUT, () -> node + " is ready");
	}

	List<Freeze> freezes() {
		return this.freezes;
	}

	History history() {
		return new History(this.journal.read(), this.freezes);
	}

	/**
	 * Starts the replicas that do not run, and waits until they are one cluster in which
	 * each of them works. Fails if the history so far breaks a rule.
	 */
	void recover() {
		try {
			members().stream().filter((node) -> !node.isAlive()).toList().forEach(ClusterProcess::start);
			Fleet.untilAnswered(this::isOneCluster, TIMEOUT, () -> "one cluster with a leader: "
					+ members().stream().map((node) -> node.report().map(ClusterReport::json)).toList());
			Instant now = Instant.now();
			List<String> keys = List.of(Workload.TILL, Workload.REPORT);
			await(keys + " make progress", (history) -> history.idleSince(now, keys).isEmpty());
			nodes().forEach((node) -> awaitHold(Workload.deskOf(node.name()), now));
			awaitHold(Workload.LEDGER, now);
		}
		finally {
			assertThat(history().violations()).as("violations in %s", this.directory).isEmpty();
		}
	}

	private boolean isOneCluster() {
		assertThat(members()).as("members that have ended").filteredOn((node) -> !node.isAlive()).isEmpty();
		// Requests would take processor time from the replicas that start.
		if (!members().stream().allMatch(ClusterProcess::isListening)) {
			return false;
		}
		List<String> leaders = members().stream()
			.map((node) -> node.report()
				.filter((report) -> report.isComplete(members().size()))
				.map(ClusterReport::leader)
				.orElse(""))
			.distinct()
			.toList();
		return leaders.size() == 1 && !leaders.contains("");
	}

	private void awaitHold(String key, Instant time) {
		await(key + " is held",
				(history) -> history.of(key)
					.stream()
					.anyMatch((hold) -> hold.end().isAfter(time) && hold.interrupted() == null));
	}

	/** Waits until work for a key begins after a time, and returns its start. */
	Instant awaitWork(String key, Instant time) {
		await("work for " + key + " after " + time, (history) -> history.idleSince(time, List.of(key)).isEmpty());
		return history().of(key).stream().map(Work::start).filter(time::isBefore).findFirst().orElseThrow();
	}

	/** Waits until one of some replicas begins work for a key, and returns that work. */
	Work awaitWorkAt(List<ClusterProcess> workers, String key, Instant after, Duration timeout) {
		Supplier<Optional<Work>> first = () -> history().of(key)
			.stream()
			.filter((work) -> work.start().isAfter(after) && work.isOf(workers))
			.findFirst();
		Fleet.until(() -> first.get().isPresent(), timeout, () -> "work for " + key + " at " + workers);
		return first.get().orElseThrow();
	}

	/** Moves a job to a replica, and waits for its first run there. */
	void move(String job, ClusterProcess to) {
		if (!owner(job).equals(to)) {
			Instant now = Instant.now();
			send(to, "POST", "/actuator/cluster", moveCommand(job, to));
			awaitWorkAt(List.of(to), job, now, TIMEOUT);
		}
	}

	static String moveCommand(String job, ClusterProcess to) {
		return "{\"operation\":\"move\",\"singleton\":\"%s\",\"to\":\"%s\"}".formatted(job, to.address());
	}

	private void await(String what, Predicate<History> condition) {
		Fleet.until(() -> condition.test(history()), TIMEOUT, () -> what + " in " + this.name);
	}

	ClusterProcess leader() {
		List<ClusterProcess> leaders = new ArrayList<>();
		Fleet.until(() -> leaders.addAll(members().stream()
			.filter((node) -> node.report().filter((report) -> report.leader().equals(node.address())).isPresent())
			.toList()), TIMEOUT, () -> "a leader in " + this.name);
		return leaders.get(0);
	}

	/**
	 * Returns the leader, for a fault that needs one with work. A bystander that leads is
	 * restarted, so that a replica takes over.
	 */
	ClusterProcess leadingReplica() {
		ClusterProcess leader = leader();
		if (nodes().contains(leader)) {
			return leader;
		}
		System.out.printf("%s %s: %s leads, and restarts%n", Instant.now(), this, leader);
		leader.signal("TERM");
		assertThat(leader.awaitExit(TIMEOUT)).as("exit code of %s", leader).contains(143);
		ClusterProcess successor = leadingReplica();
		recover();
		return successor;
	}

	/** Returns a replica that is not the leader. */
	ClusterProcess follower() {
		return without(leader()).get(0);
	}

	/** Lets the other replicas wait for the lock that one keeps, and returns its name. */
	String askForLockOf(ClusterProcess owner) {
		String key = Workload.deskOf(owner.name());
		without(owner).forEach((node) -> send(node, "PUT", "/locks/" + key, ""));
		return key;
	}

	/** Returns the running replica that has last worked for a key. */
	ClusterProcess owner(String key) {
		return history().of(key)
			.stream()
			.flatMap((work) -> nodes().stream().filter((node) -> node.pid() == work.process()))
			.reduce((earlier, later) -> later)
			.orElseThrow();
	}

	/** Kills a replica. It starts again when the fault ends. */
	Fault kill(ClusterProcess node) {
		node.signal("KILL");
		assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).isPresent();
		return node::start;
	}

	/** Kills a replica behind a proxy, so that no connection to it is ever refused. */
	Fault killBehindProxy(ClusterProcess node, boolean closesConnections) {
		Fault swap = Firewall.add(node.host(), "tcp dport " + node.clusterPort() + " tcp flags syn drop");
		Fault dead = kill(node);
		List<String> command = new ArrayList<>(node.host().commandPrefix());
		command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx16m", "-cp",
				this.jar.path().toString(), Sidecar.class.getName(), node.host().address(), "" + node.clusterPort(),
				"" + closesConnections));
		try {
			Process proxy = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectOutput(this.directory.resolve("proxy.log").toFile())
				.start();
			Fleet.until(() -> Ports.isListening(proxy, node.clusterPort()), TIMEOUT, () -> "a proxy for " + node);
			swap.end();
			return () -> {
				proxy.destroyForcibly().onExit().join();
				dead.end();
			};
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Kills a replica with its machine, which then answers nothing. */
	Fault loseMachine(ClusterProcess node) {
		return Fault.all(List.of(Firewall.DROP.isolate(node, membersWithout(node)), kill(node)));
	}

	Fault freeze(ClusterProcess node) {
		Instant start = Instant.now();
		node.signal("STOP");
		return () -> {
			this.freezes.add(new Freeze(node.pid(), start, Instant.now()));
			node.signal("CONT");
		};
	}

	/** Closes the cluster port between a replica and all others. The database answers. */
	Fault closePort(ClusterProcess node) {
		return Firewall.RESET.isolate(node, membersWithout(node));
	}

	/** Begins a {@link Deadlock}, which only a kill ends. */
	void deadlock(ClusterProcess node) {
		send(node, "PUT", "/deadlock", "");
	}

	boolean hasBlockedRun(ClusterProcess node) {
		return Shop.call(node, "GET", "/deadlock/runs").asInt() > 0;
	}

	Fault overload(ClusterProcess node) {
		send(node, "PUT", "/overload", "");
		return () -> send(node, "DELETE", "/overload", "");
	}

	Fault stopDatabase() {
		ThrowingConsumer.of(PostgresServer::stop).accept(database());
		return () -> ThrowingConsumer.of(PostgresServer::resume).accept(database());
	}

	/** Drops the packets that the database sends to a replica. */
	Fault cutFromDatabase(ClusterProcess node) {
		int port = URI.create(database().url().substring("jdbc:".length())).getPort();
		return Firewall.add(node.host(), "ip saddr " + this.network.machine() + " tcp sport " + port + " drop");
	}

	Fault exhaustPools() {
		nodes().forEach((node) -> send(node, "PUT", "/connections", ""));
		return () -> nodes().forEach((node) -> send(node, "DELETE", "/connections", ""));
	}

	static void send(ClusterProcess node, String method, String path, String body) {
		HttpResponse<String> response = Shop.send(node, method, path, body);
		assertThat(response.statusCode()).as("%s %s at %s: %s", method, path, node, response.body())
			.isBetween(200, 204);
	}

	/** Lets time pass, because a fault has to last. */
	static void waitUntil(Instant time) {
		Fleet.until(() -> Instant.now().isAfter(time), Duration.between(Instant.now(), time).abs().plus(TIMEOUT),
				() -> "it is " + time);
	}

	private PostgresServer database() {
		if (this.database == null) {
			throw new IllegalStateException(this.name + " has no database");
		}
		return this.database;
	}

	@Override
	public void close() throws IOException, InterruptedException {
		try (this.network) {
			this.fleet.close();
			if (this.database != null) {
				this.database.close();
			}
		}
	}

	@Override
	public String toString() {
		return this.name;
	}

	enum Topology {

		/** The first three replicas are seed nodes. */
		SEEDS,

		/** The replicas have contact points, and PostgreSQL is the witness. */
		WITNESS,

		/** The replicas have only the two properties of the README, and PostgreSQL. */
		DATABASE

	}

}
