package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.clusterboot.benchmarks.fleet.Journal.Kind;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

/**
 * Replicas with a database, a secret and the default settings of the cluster.
 */
final class Fleet implements AutoCloseable {

	private final String secret = UUID.randomUUID().toString();

	private final List<Replica> replicas = new ArrayList<>();

	private final Machines machines;

	private final List<String> command;

	private final Path directory;

	private final Duration timeout;

	private final Database database;

	/**
	 * Starts the database.
	 * @param command what starts the application
	 * @param directory where the logs and the journal go
	 * @param timeout the longest wait for a condition
	 */
	Fleet(Machines machines, List<String> command, Path directory, Duration timeout)
			throws IOException, InterruptedException {
		this.machines = machines;
		this.command = command;
		this.directory = directory;
		this.timeout = timeout;
		FileSystemUtils.deleteRecursively(directory);
		Files.createFile(Files.createDirectories(directory).resolve("journal"));
		this.database = new Database();
	}

	/**
	 * Starts further replicas at once, and waits until their applications have started.
	 */
	List<Replica> start(int count) throws IOException, InterruptedException, TimeoutException {
		List<Replica> added = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			int number = this.replicas.size() + 1;
			List<String> arguments = new ArrayList<>(this.machines.commandPrefix(number));
			arguments.addAll(this.command);
			arguments.addAll(List.of("--spring.datasource.url=" + Database.URL, "--shop.replica=" + number,
					"--clusterboot.security.secret=" + this.secret,
					"--shop.journal=" + this.directory.resolve("journal")));
			Path log = this.directory.resolve(number + ".log");
			Replica replica = new Replica(number,
					new ProcessBuilder(arguments).redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
			this.replicas.add(replica);
			added.add(replica);
		}
		// Even alone, a start takes many seconds of processor time.
		await(this.replicas.size() + " applications have started", this.timeout.plusSeconds(15L * count), () -> {
			for (Replica replica : added) {
				if (!replica.process().isAlive()) {
					throw new IOException("A replica has ended. See " + replica.log());
				}
			}
			return journal().subjects(0, Kind.STARTED) == this.replicas.size();
		});
		return added;
	}

	/** Asks them at the same time, as the first request to each one is slow. */
	void awaitReady(List<Replica> some) throws IOException, InterruptedException, TimeoutException {
		List<Replica> waiting = new ArrayList<>(some);
		await(some.size() + " replicas are ready", () -> {
			Map<Replica, CompletableFuture<Boolean>> answers = waiting.stream()
				.collect(Collectors.toMap(Function.identity(), Replica::isReady));
			answers.forEach((replica, ready) -> {
				if (ready.join()) {
					waiting.remove(replica);
				}
			});
			return waiting.isEmpty();
		});
	}

	/** Waits until all running replicas see each other as UP, with the same leader. */
	void awaitOneCluster() throws IOException, InterruptedException, TimeoutException {
		List<Replica> running = running();
		await(running.size() + " replicas are one cluster", () -> {
			Set<String> leaders = new HashSet<>();
			for (Replica replica : running) {
				JsonNode cluster = replica.cluster();
				JsonNode members = cluster.path("members");
				leaders.add(cluster.path("leader").asString(""));
				if (members.size() != running.size() || leaders.size() > 1 || leaders.contains("")
						|| !members.valueStream().allMatch((member) -> member.path("status").asString().equals("UP"))) {
					return false;
				}
			}
			return true;
		});
	}

	/**
	 * Waits for the next run of the job that is due each second, and returns its time.
	 */
	long awaitRun(long after) throws IOException, InterruptedException, TimeoutException {
		await("a job runs", () -> !journal().quickRuns(after).isEmpty());
		return journal().quickRuns(after).get(0).time();
	}

	void await(String what, Condition condition) throws IOException, InterruptedException, TimeoutException {
		await(what, this.timeout, condition);
	}

	private static void await(String what, Duration limit, Condition condition)
			throws IOException, InterruptedException, TimeoutException {
		long start = System.nanoTime();
		while (!condition.holds()) {
			if (System.nanoTime() - start > limit.toNanos()) {
				throw new TimeoutException("Not within " + limit.toSeconds() + " s: " + what);
			}
			Thread.sleep(500);
		}
	}

	List<Replica> running() {
		return this.replicas.stream().filter((replica) -> replica.process().isAlive()).toList();
	}

	Replica leader() throws IOException {
		String leader = running().get(0).cluster().path("leader").asString("");
		return running().stream()
			.filter((replica) -> replica.address().equals(leader))
			.findFirst()
			.orElseThrow(() -> new IOException("No running replica leads"));
	}

	Journal journal() throws IOException {
		return Journal.read(this.directory.resolve("journal"));
	}

	/** Returns how many lines in the logs of all replicas contain a text. */
	long logLines(String text) throws IOException {
		long lines = 0;
		for (Replica replica : this.replicas) {
			lines += replica.logLines(text);
		}
		return lines;
	}

	Requests request(List<Replica> receivers) throws IOException {
		return new Requests(receivers, this.directory.resolve("failed-requests"));
	}

	static void kill(List<Replica> victims) {
		victims.forEach((victim) -> victim.process().destroyForcibly());
		victims.forEach((victim) -> victim.process().onExit().join());
	}

	@Override
	public void close() throws IOException, InterruptedException {
		kill(this.replicas);
		this.database.close();
	}

	@FunctionalInterface
	interface Condition {

		boolean holds() throws IOException;

	}

}
