package io.clusterboot.benchmarks.entities;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.statistics.PairedRatio;
import io.clusterboot.internal.entities.EntitySettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures entities, and prints each result as a line of JSON. */
@Command(name = "entities", description = "Measures the calls and the memory of entities.",
		mixinStandardHelpOptions = true, showDefaultValues = true)
public final class EntitiesCommand extends BenchmarkCommand {

	@Option(names = "--part", split = ",", defaultValue = "rate,locks,growth",
			description = "Some of ${COMPLETION-CANDIDATES}.")
	private Set<Part> parts = new LinkedHashSet<>();

	@Option(names = "--system", split = ",", defaultValue = "engine,ask,spring,exchange,pekko,hazelcast",
			description = "The systems of the part rate. Of these, growth and ids measure engine and spring.")
	private Set<MeasuredSystem> systems = new LinkedHashSet<>();

	@Option(names = "--warmup-rounds", description = "The rounds of the part rate that are not counted.")
	private int warmupRounds = 60;

	@Option(names = "--rounds", description = "The counted rounds of the part rate.")
	private int rounds = 30;

	@Option(names = "--millis", description = "The duration of the turn of one system in a round.")
	private int millis = 200;

	@Option(names = "--ids", description = "The number of entities in the part rate.")
	private int ids = 10_000;

	@Option(names = "--in-flight", description = "The number of calls that wait for an answer.")
	private int inFlight = 64;

	@Option(names = "--repetitions", description = "The counted repetitions of the parts locks and growth.")
	private int repetitions = 5;

	@Option(names = "--calls", description = "The number of calls in the parts ids and flood.")
	private int calls = 10_000_000;

	EntitiesCommand() {
	}

	@Override
	public Integer call() throws InterruptedException {
		List<MeasuredSystem> own = this.systems.stream().filter(MeasuredSystem::isClusterBootEntities).toList();
		validate(own);
		for (Part part : this.parts) {
			switch (part) {
				case rate -> measureRates();
				case locks -> LockMeasure.run(this.repetitions, this::printJson);
				case growth -> {
					for (MeasuredSystem system : own) {
						GrowthMeasure.run(system, this.repetitions, this.inFlight, this::printJson);
					}
				}
				case ids -> {
					for (MeasuredSystem system : own) {
						printJson(BoundsMeasure.distinctIds(system, this.calls, this.inFlight));
					}
				}
				case flood -> printJson(BoundsMeasure.flood(this.calls));
			}
		}
		return 0;
	}

	private void validate(List<MeasuredSystem> own) {
		int maxIds = EntitySettings.DEFAULT.limits().instances();
		require(Math.min(this.rounds, this.repetitions) >= PairedRatio.MIN_ROUNDS,
				"--rounds and --repetitions must be at least " + PairedRatio.MIN_ROUNDS);
		require(this.warmupRounds >= 0, "--warmup-rounds must not be negative");
		require(this.millis > 0 && this.inFlight > 0, "--millis and --in-flight must be positive");
		require(this.ids > 0 && this.ids <= maxIds, "--ids must be between 1 and " + maxIds);
		require(this.calls >= BoundsMeasure.STEPS, "--calls must be at least " + BoundsMeasure.STEPS);
		require(!own.isEmpty() || Collections.disjoint(this.parts, Set.of(Part.growth, Part.ids)),
				"--system must contain engine or spring if --part contains growth or ids");
	}

	private void measureRates() throws InterruptedException {
		try (RateMeasure rates = new RateMeasure()) {
			for (MeasuredSystem system : this.systems) {
				rates.add(system, this.ids, this.inFlight);
			}
			rates.run(this.warmupRounds, this.rounds, Duration.ofMillis(this.millis), this::printJson);
		}
	}

	/** What can be measured. */
	enum Part {

		rate, locks, growth, ids, flood

	}

}
