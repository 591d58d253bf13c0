package io.clusterboot.benchmarks.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.springframework.util.FileSystemUtils;

/**
 * Takes a new deployment of one contender through the events, under load.
 */
final class Trial {

	/** How long a new instance is ready before the one that it replaces stops. */
	private static final Duration OVERLAP = Duration.ofSeconds(3);

	/** Three times the interval at which the tuned clients fetch the registry. */
	private static final Duration DRAIN = Duration.ofSeconds(3);

	/** How long the answers are steady before an event. */
	private static final Duration WARM_UP = Duration.ofSeconds(3);

	/** How long the answers are steady before the observation of an event ends. */
	private static final Duration QUIET = Duration.ofSeconds(10);

	/** Twice the 95 s for which Eureka's default caches can hide an instance. */
	private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(190);

	private final Plan plan;

	private final Deployment deployment;

	private final Requests requests;

	private Trial(Plan plan, Deployment deployment, Requests requests) {
		this.plan = plan;
		this.deployment = deployment;
		this.requests = requests;
	}

	static void run(Plan plan, Consumer<Outcome> outcomes) throws IOException, InterruptedException {
		FileSystemUtils.deleteRecursively(plan.logs());
		Files.createDirectories(plan.logs());
		try (Deployment deployment = new Deployment(plan.system(), plan.javaOptions(), plan.logs());
				Requests requests = new Requests(deployment.startAll().uri("/orders"), plan.rate())) {
			Trial trial = new Trial(plan, deployment, requests);
			for (Event event : plan.events()) {
				trial.warmUp(event);
				outcomes.accept(switch (event) {
					case restart -> trial.restart();
					case freeze -> trial.freeze();
					case kill -> trial.kill();
				});
			}
		}
	}

	private void warmUp(Event event) throws IOException, InterruptedException {
		long start = this.requests.now();
		if (!awaitSteady(start, WARM_UP, this.deployment.routes(), WARM_UP_LIMIT)) {
			writeFailures("warm-up", this.requests.since(start));
			throw new IOException("The instances do not all answer before the " + event.label() + ", after "
					+ WARM_UP_LIMIT.toSeconds() + " s. See " + this.plan.logs());
		}
		// No event is to be in phase with the heartbeats, which are up to 3 s apart.
		Thread.sleep(ThreadLocalRandom.current().nextInt(3000));
	}

	private Outcome restart() throws IOException, InterruptedException {
		long start = this.requests.now();
		for (Application service : List.of(Application.stock, Application.orders)) {
			for (Instance old : this.deployment.running(service)) {
				this.deployment.start(service).awaitReady();
				Thread.sleep(OVERLAP.toMillis());
				if (this.plan.system().drains()) {
					old.takeOutOfService();
					Thread.sleep(DRAIN.toMillis());
				}
				old.stop();
			}
		}
		return observe(Event.restart, start, this.deployment.routes());
	}

	private Outcome freeze() throws IOException, InterruptedException {
		Instance victim = this.deployment.running(Application.stock).get(0);
		Set<String> remaining = routesWithout(victim);
		long start = this.requests.now();
		victim.freeze();
		Outcome outcome = observe(Event.freeze, start, remaining);
		victim.thaw();
		return outcome;
	}

	/** Kills the instance that has not been frozen. */
	private Outcome kill() throws IOException, InterruptedException {
		Instance victim = this.deployment.running(Application.stock).get(1);
		Set<String> remaining = routesWithout(victim);
		long start = this.requests.now();
		victim.kill();
		return observe(Event.kill, start, remaining);
	}

	private Set<String> routesWithout(Instance victim) {
		return this.deployment.routes()
			.stream()
			.filter((route) -> !route.endsWith(victim.name()))
			.collect(Collectors.toSet());
	}

	private Outcome observe(Event event, long start, Set<String> routes) throws IOException, InterruptedException {
		boolean recovered = awaitSteady(this.requests.now(), QUIET, routes, this.plan.limit());
		Answers answers = this.requests.since(start);
		writeFailures(event.name(), answers);
		return Outcome.of(this.plan.system(), event, start, answers, recovered);
	}

	/**
	 * Returns whether the answers become steady. The limit is for the start of the quiet
	 * time, so failures that have ended before the limit count as ended.
	 */
	private boolean awaitSteady(long start, Duration quiet, Set<String> routes, Duration limit)
			throws InterruptedException {
		while (true) {
			Answers answers = this.requests.since(start);
			if (answers.areSteady(quiet, routes)) {
				return true;
			}
			if (answers.lastFailure().orElse(start) - start > limit.toMillis()
					|| this.requests.now() - start > limit.plus(quiet).plus(Requests.TIMEOUT).toMillis()) {
				return false;
			}
			Thread.sleep(200);
		}
	}

	private void writeFailures(String phase, Answers answers) throws IOException {
		Files.write(this.plan.logs().resolve("failed-in-" + phase),
				answers.all()
					.stream()
					.filter(Answer::failed)
					.map((answer) -> this.requests.timeOf(answer) + " " + answer.text())
					.toList());
	}

	/**
	 * What a trial does.
	 *
	 * @param system the contender
	 * @param events the events, in their order
	 * @param rate the requests a second
	 * @param limit how long requests may fail after an event
	 * @param javaOptions further options for each JVM
	 * @param logs the folder for the logs and the failed requests, which is replaced
	 */
	record Plan(Contender system, List<Event> events, int rate, Duration limit, List<String> javaOptions, Path logs) {

	}

}
