package io.clusterboot.benchmarks.membership;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

import io.clusterboot.benchmarks.local.ReportingProcess;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Takes the times of one system and size in a new JVM, and prints each {@link Sample}.
 * The nodes run in this JVM, except for those that are killed or stopped. A time ends
 * when the last node has seen the change.
 */
final class Trial {

	private static final Duration LIMIT = Duration.ofSeconds(90);

	private static final int MAX_REPEATS = 5;

	/**
	 * More nodes that load their classes together starve each other, and the peers then
	 * miss their timeouts.
	 */
	private static final int MAX_COLD_NODES = 5;

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Node> nodes = new ArrayList<>();

	private final List<Sample> samples = new ArrayList<>();

	private final Plan plan;

	private final PrintStream reports;

	/** All ports are free, because the trial has a network namespace of its own. */
	private int nextPort = NetworkNamespace.FIRST_PORT;

	private int seedPort;

	private Trial(Plan plan, PrintStream reports) {
		this.plan = plan;
		this.reports = reports;
	}

	/** Runs the {@link Plan} in the argument. An empty report marks the end. */
	public static void main(String[] args) throws Exception {
		PrintStream reports = NodeProcess.takeStandardOutput();
		Plan plan = JsonMapper.shared().readValue(args[0], Plan.class);
		// logging is set up here, because it is not part of any system
		LoggerFactory.getLogger(Trial.class).debug("Running {}", plan);
		Trial trial = new Trial(plan, reports);
		trial.threads.execute(Trial::haltWithParent);
		try {
			trial.run();
		}
		catch (TimeoutException ex) {
			System.err.println(ex.getMessage() + ". The rest of this trial is left out.");
		}
		trial.flush();
		reports.println("{}");
		Runtime.getRuntime().halt(0);
	}

	private static void haltWithParent() {
		try {
			System.in.transferTo(OutputStream.nullOutputStream());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		// a stopped node cannot notice the end of its input
		ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
		Runtime.getRuntime().halt(1);
	}

	private void run() throws Exception {
		Set<Measure> measures = this.plan.measures();
		if (measures.contains(Measure.form) || measures.contains(Measure.join)) {
			if (this.plan.nodes() <= MAX_COLD_NODES) {
				form(this.plan.nodes(), Figure.firstFormMillis);
			}
			else {
				grow(this.plan.nodes());
				// also a system that then fails to form has a figure
				if (measures.contains(Measure.join)) {
					join(Figure.joinMillis);
				}
			}
			repeat(this.plan.repeatFor().dividedBy(2), () -> {
				form(this.plan.nodes(), Figure.formMillis);
				if (measures.contains(Measure.join)) {
					settle(Duration.ZERO);
					join(Figure.joinMillis);
				}
			});
			return;
		}
		grow(this.plan.nodes() - 1);
		if (measures.contains(Measure.crash)) {
			repeat(this.plan.repeatFor(), () -> lose("-KILL", Figure.crashReportedMillis, Figure.crashRemovedMillis));
		}
		if (measures.contains(Measure.silent)) {
			repeat(this.plan.repeatFor(), () -> lose("-STOP", Figure.silentReportedMillis, Figure.silentRemovedMillis));
		}
		if (measures.contains(Measure.leave)) {
			repeat(this.plan.repeatFor().dividedBy(2), this::leave);
		}
	}

	/** Runs a step once, and again while another run is likely to end in time. */
	private void repeat(Duration time, Step step) throws Exception {
		long start = System.nanoTime();
		int runs = 0;
		do {
			step.run();
			flush();
			runs++;
		}
		while (runs < MAX_REPEATS && (System.nanoTime() - start) / runs * (runs + 1) < time.toNanos());
	}

	/**
	 * Replaces the cluster. The seed node starts first, because the peers wait for
	 * seconds before they ask it again. The others then start at the same time.
	 */
	private void form(int size, Figure figure) throws Exception {
		this.nodes.stream()
			.map((node) -> CompletableFuture.runAsync(node::close, this.threads))
			.toList()
			.forEach(CompletableFuture::join);
		this.nodes.clear();
		this.seedPort = this.nextPort++;
		long start = System.nanoTime();
		this.nodes.add(this.plan.system().start(this.seedPort, this.seedPort));
		List<CompletableFuture<Node>> others = new ArrayList<>();
		for (int i = 1; i < size; i++) {
			int port = this.nextPort++;
			others
				.add(CompletableFuture.supplyAsync(() -> this.plan.system().start(port, this.seedPort), this.threads));
		}
		others.forEach((other) -> this.nodes.add(other.join()));
		await(figure, start, (node) -> node.available() == size);
	}

	/** Forms a cluster gently, a few nodes at a time. */
	private void grow(int size) throws Exception {
		this.seedPort = this.nextPort;
		while (this.nodes.size() < size) {
			this.nodes.add(this.plan.system().start(this.nextPort++, this.seedPort));
			if (this.nodes.size() % MAX_COLD_NODES == 0 || this.nodes.size() == size) {
				await(null, System.nanoTime(), (node) -> node.available() == this.nodes.size());
			}
		}
	}

	/** Adds a node to the end of the list, and returns its port. */
	private int join(@Nullable Figure figure) throws Exception {
		int port = this.nextPort++;
		long start = System.nanoTime();
		this.nodes.add(this.plan.system().start(port, this.seedPort));
		await(figure, start, (node) -> node.available() == this.nodes.size());
		return port;
	}

	private void leave() throws Exception {
		int port = join(null);
		settle(this.plan.settle().dividedBy(5));
		try (Node leaving = this.nodes.remove(this.nodes.size() - 1)) {
			long start = System.nanoTime();
			CompletableFuture<Void> left = CompletableFuture.runAsync(leaving::leave, this.threads);
			await(Figure.leaveReportedMillis, start, (node) -> !node.isAvailable(port));
			await(Figure.leaveRemovedMillis, start, (node) -> !node.lists(port));
			left.join();
		}
	}

	private void lose(String signal, Figure reported, Figure removed) throws Exception {
		int port = this.nextPort++;
		List<String> command = new ArrayList<>(this.plan.java());
		command.addAll(List.of(NodeProcess.class.getName(), this.plan.system().name(), "" + port, "" + this.seedPort));
		ReportingProcess victim = new ReportingProcess("The node at port " + port,
				new ProcessBuilder(command).redirectError(Redirect.INHERIT));
		try {
			// The shell is started early, so that its start is not part of the time.
			Process kill = new ProcessBuilder("sh", "-c", "read now; kill " + signal + " " + victim.handle().pid())
				.redirectError(Redirect.INHERIT)
				.start();
			victim.nextReport();
			await(null, System.nanoTime(), (node) -> node.available() == this.plan.nodes());
			settle(this.plan.settle());
			long start = System.nanoTime();
			kill.getOutputStream().close();
			await(reported, start, (node) -> !node.isAvailable(port));
			await(removed, start, (node) -> !node.lists(port));
			if (kill.waitFor() != 0) {
				throw new IOException("The node at port " + port + " ended before kill " + signal);
			}
		}
		finally {
			victim.handle().destroyForcibly();
			victim.close();
		}
	}

	/** Waits, and adds up to a second, so that no step is in phase with the probes. */
	private static void settle(Duration time) throws InterruptedException {
		Thread.sleep(time.toMillis() + ThreadLocalRandom.current().nextInt(1000));
	}

	/** Waits until each node has met a condition, and reports the time as a figure. */
	private void await(@Nullable Figure figure, long start, Predicate<Node> condition)
			throws InterruptedException, TimeoutException {
		for (Node node : this.nodes) {
			while (!condition.test(node)) {
				if (System.nanoTime() - start > LIMIT.toNanos()) {
					report(figure, start, Map.of(Sample.TIMED_OUT, 1.0));
					throw new TimeoutException(this.plan.nodes() + " nodes of " + this.plan.system().label()
							+ " did not agree within " + LIMIT.toSeconds() + " s");
				}
				// the pause adds up to 1 % to a long time, and 1 ms to a short one
				Thread.sleep(Math.min(1 + (System.nanoTime() - start) / 100_000_000, 10));
			}
		}
		report(figure, start, Map.of());
	}

	private void report(@Nullable Figure figure, long start, Map<String, Double> details) {
		if (figure != null) {
			this.samples.add(new Sample(this.plan.system(), this.plan.nodes(), figure,
					(System.nanoTime() - start) / 1e6, details));
		}
	}

	/** Prints the samples between the steps, because printing would add to a time. */
	private void flush() {
		this.samples.forEach((sample) -> this.reports.println(JsonMapper.shared().writeValueAsString(sample)));
		this.samples.clear();
	}

	/**
	 * What a trial does.
	 *
	 * @param system the system
	 * @param nodes the size of the cluster
	 * @param measures either some of forming and joining, or some ways to lose a member
	 * @param repeatFor the time in which a failure is repeated; other measures have half
	 * of it
	 * @param settle the time for which a node is a member before it fails
	 * @param java the command that starts a JVM for the system, up to the main class
	 */
	record Plan(Contender system, int nodes, Set<Measure> measures, Duration repeatFor, Duration settle,
			List<String> java) {

	}

	private interface Step {

		void run() throws Exception;

	}

}
