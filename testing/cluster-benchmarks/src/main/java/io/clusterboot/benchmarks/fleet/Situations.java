package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import io.clusterboot.benchmarks.fleet.Journal.Entry;
import io.clusterboot.benchmarks.fleet.Journal.Kind;
import io.clusterboot.benchmarks.fleet.Requests.Answer;
import io.clusterboot.benchmarks.local.ThreadTimes;

/**
 * What happens to a {@link Fleet}, and which figures follow from it.
 */
final class Situations {

	/** The figures of single threads begin like this. */
	static final String THREAD = "thread ";

	private static final int WARM_UP_MS = 10_000;

	private static final int RECOVERY_MS = 25_000;

	/** Threads with fewer milliseconds a second are left out of the figures. */
	private static final double MIN_THREAD_MS = 0.1;

	private final Fleet fleet;

	private final BiConsumer<String, Number> figures;

	private final long durationMillis;

	Situations(Fleet fleet, int seconds, BiConsumer<String, Number> figures) {
		this.fleet = fleet;
		this.figures = figures;
		this.durationMillis = seconds * 1000L;
	}

	/** Three replicas get no requests. */
	void idle() throws IOException, InterruptedException, TimeoutException {
		growTo(3);
		measureIdle();
		conclude();
	}

	/** In each of three replicas, threads compute while requests arrive. */
	void overload(int threads) throws IOException, InterruptedException, TimeoutException {
		growTo(3);
		String leader = this.fleet.leader().address();
		try (Requests requests = this.fleet.request(this.fleet.running())) {
			Thread.sleep(WARM_UP_MS);
			long from = now() + 2_000;
			long until = from + this.durationMillis;
			for (Replica replica : this.fleet.running()) {
				if (replica.send("POST", "/load/" + threads + "/" + from + "/" + until).join().statusCode() != 200) {
					throw new IOException("A replica has refused the load. See " + replica.log());
				}
			}
			Thread.sleep(until + RECOVERY_MS - now());
			List<Answer> answers = requests.finish();
			for (Requests.Kind kind : Requests.Kind.values()) {
				describe(kind.name().toLowerCase(Locale.ROOT),
						answers.stream()
							.filter((answer) -> answer.kind() == kind && answer.sent() >= from && answer.sent() < until)
							.toList());
			}
			long run = this.fleet.awaitRun(until);
			long lastFailure = answers.stream().filter(Answer::failed).mapToLong(Answer::sent).max().orElse(until);
			Journal journal = this.fleet.journal();
			seconds("longest pause of a job", journal.longestPause(from, run));
			seconds("all works again after the load", Math.max(run, lastFailure) - until);
			this.figures.accept("moves of the job", journal.jobMoves(from));
			this.figures.accept("other leaders",
					journal.since(from, Kind.LEADER)
						.map(Entry::subject)
						.filter((other) -> !other.equals(leader))
						.distinct()
						.count());
			falseAlarms(from);
		}
		this.fleet.awaitOneCluster();
		conclude();
	}

	private void describe(String kind, List<Answer> answers) {
		long[] millis = answers.stream().mapToLong(Answer::millis).sorted().toArray();
		this.figures.accept(kind + ": failed, %", 100.0 * failed(answers) / answers.size());
		seconds(kind + ": median time", millis[millis.length / 2]);
	}

	/** Replicas start at once beside two that get requests. */
	void crowd(int count) throws IOException, InterruptedException, TimeoutException {
		growTo(2);
		long formed = this.fleet.logLines("formed cluster");
		try (Requests requests = this.fleet.request(this.fleet.running())) {
			Thread.sleep(WARM_UP_MS);
			long from = now();
			try {
				List<Replica> added = this.fleet.start(count);
				long started = this.fleet.journal()
					.since(from, Kind.STARTED)
					.mapToLong(Entry::time)
					.max()
					.orElseThrow();
				seconds("the applications have started", started - from);
				this.fleet.awaitReady(added);
				seconds("all are ready after the last start", now() - started);
				this.fleet.awaitOneCluster();
			}
			finally {
				List<Answer> answers = requests.finish().stream().filter((answer) -> answer.sent() >= from).toList();
				this.figures.accept("clusters that they formed", this.fleet.logLines("formed cluster") - formed);
				this.figures.accept("ready before they had joined",
						this.fleet.journal().subjects(from, Kind.READY_OUTSIDE));
				this.figures.accept("requests to the old ones", answers.size());
				this.figures.accept("failed requests", failed(answers));
				falseAlarms(from);
			}
		}
		conclude();
	}

	/**
	 * The cluster grows, loses its leader and then a third of its members, and shrinks to
	 * three at once.
	 */
	void scale(int size) throws IOException, InterruptedException, TimeoutException {
		long from = now();
		growTo(3);
		measureIdle();
		growTo(size);
		measureIdle();
		falseAlarms(from);
		lose("the leader is killed", List.of(this.fleet.leader()));
		lose("a third is killed", third());
		shrink();
		conclude();
	}

	/**
	 * Returns a third of the replicas. It begins with the leader and the owner of the
	 * job, as a loss that spares these is over much sooner.
	 */
	private List<Replica> third() throws IOException {
		List<Replica> running = this.fleet.running();
		List<Entry> runs = this.fleet.journal().quickRuns(0);
		int owner = runs.get(runs.size() - 1).replica();
		Set<Replica> victims = new LinkedHashSet<>(List.of(this.fleet.leader()));
		running.stream().filter((replica) -> replica.number() == owner).forEach(victims::add);
		for (int i = 0; i < running.size(); i += 3) {
			victims.add(running.get(i));
		}
		return victims.stream().limit(running.size() / 3).toList();
	}

	private void lose(String what, List<Replica> victims) throws IOException, InterruptedException, TimeoutException {
		long from = now();
		Fleet.kill(victims);
		this.fleet.awaitOneCluster();
		seconds(what + ": one cluster again", now() - from);
		long run = this.fleet.awaitRun(now());
		seconds(what + ": longest pause of a job", this.fleet.journal().longestPause(from, run));
		this.figures.accept(what + ": running members declared down",
				others(from, Kind.DOWN, victims.stream().map(Replica::address).collect(Collectors.toSet())));
	}

	private void shrink() throws IOException, InterruptedException, TimeoutException {
		List<Replica> running = this.fleet.running();
		List<Replica> staying = running.subList(Math.max(0, running.size() - 3), running.size());
		try (Requests requests = this.fleet.request(staying)) {
			Thread.sleep(WARM_UP_MS);
			long from = now();
			running.subList(0, running.size() - staying.size()).forEach((replica) -> replica.process().destroy());
			this.fleet.await("the others have stopped", () -> this.fleet.running().equals(staying));
			this.fleet.awaitOneCluster();
			seconds("shrinking to three", now() - from);
			long run = this.fleet.awaitRun(now());
			List<Answer> answers = requests.finish();
			this.figures.accept("shrinking: requests", answers.size());
			this.figures.accept("shrinking: failed requests", failed(answers));
			seconds("shrinking: longest pause of a job", this.fleet.journal().longestPause(from, run));
		}
	}

	/** Adds replicas two at a time, and returns when a job runs. */
	private void growTo(int size) throws IOException, InterruptedException, TimeoutException {
		for (int missing = size - this.fleet.running().size(); missing > 0;) {
			int step = (missing == 3) ? 3 : Math.min(2, missing);
			this.fleet.awaitReady(this.fleet.start(step));
			missing -= step;
		}
		this.fleet.awaitOneCluster();
		this.fleet.awaitRun(now());
	}

	/** Lets each replica use each feature, and measures after as long a rest. */
	private void measureIdle() throws IOException, InterruptedException {
		List<Replica> replicas = this.fleet.running();
		for (Replica replica : replicas) {
			for (String request : List.of("lock", "entity", "cached", "evict")) {
				if (replica.send("POST", "/" + request + "/" + replica.number()).join().statusCode() != 200) {
					throw new IOException("The request '" + request + "' has failed. See " + replica.log());
				}
			}
		}
		Thread.sleep(this.durationMillis);
		List<Path> processes = replicas.stream().map((replica) -> Path.of("/proc/" + replica.process().pid())).toList();
		long packets = -sum(replicas, Machines::packets);
		long from = now();
		ThreadTimes before = ThreadTimes.of(processes);
		Thread.sleep(this.durationMillis);
		double replicaSeconds = replicas.size() * (now() - from) / 1e3;
		Map<String, Long> nanos = ThreadTimes.of(processes).since(before);
		packets += sum(replicas, Machines::packets);
		String idle = replicas.size() + " idle: ";
		this.figures.accept(idle + "processor time of each, ms a second",
				nanos.values().stream().mapToLong(Long::longValue).sum() / 1e6 / replicaSeconds);
		this.figures.accept(idle + "packets of each, a second", packets / replicaSeconds);
		this.figures.accept(idle + "connections of each, with those to the database",
				sum(replicas, Machines::connections) / (double) replicas.size());
		nanos.forEach((thread, used) -> {
			if (used / 1e6 / replicaSeconds >= MIN_THREAD_MS) {
				this.figures.accept(THREAD + thread + " of " + replicas.size(), used / 1e6 / replicaSeconds);
			}
		});
	}

	private static long sum(List<Replica> replicas, Counter counter) throws IOException {
		long sum = 0;
		for (Replica replica : replicas) {
			sum += counter.read(replica.process().toHandle());
		}
		return sum;
	}

	private void falseAlarms(long from) throws IOException {
		this.figures.accept("running members found unreachable", others(from, Kind.UNREACHABLE, Set.of()));
		this.figures.accept("running members declared down", others(from, Kind.DOWN, Set.of()));
	}

	private long others(long from, Kind kind, Set<String> failed) throws IOException {
		return this.fleet.journal()
			.since(from, kind)
			.map(Entry::subject)
			.filter((member) -> !failed.contains(member))
			.distinct()
			.count();
	}

	private void conclude() throws IOException {
		this.figures.accept("doubled runs", this.fleet.journal().doubledRuns());
		this.figures.accept("warnings in all logs", this.fleet.logLines(" WARN "));
	}

	private void seconds(String figure, long millis) {
		this.figures.accept(figure + ", s", millis / 1e3);
	}

	private static long failed(List<Answer> answers) {
		return answers.stream().filter(Answer::failed).count();
	}

	private static long now() {
		return System.currentTimeMillis();
	}

	@FunctionalInterface
	private interface Counter {

		long read(ProcessHandle process) throws IOException;

	}

}
