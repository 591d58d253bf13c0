package io.clusterboot.benchmarks.entities;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.clusterboot.benchmarks.local.Comparison;
import io.clusterboot.benchmarks.local.Contender;
import picocli.CommandLine.Command;

/** Measures the calls of entities per second. */
@Command(name = "entities", description = "Measures calls of entities, next to a service and to Hazelcast.")
public final class EntitiesCommand extends Comparison {

	private static final int IDS = 10_000;

	EntitiesCommand() {
		super(List.of("spring", "exchange", "hazelcast"), 60, 30, 200);
	}

	@Override
	protected Contender start(String system) throws InterruptedException {
		Pair pair = closeAtEnd(switch (system) {
			case "exchange" -> new SpringPair.Exchange();
			case "hazelcast" -> new HazelcastPair();
			default -> new SpringPair.Entities();
		});
		Caller caller = new Caller(pair::call, IDS, Caller.IN_FLIGHT);
		caller.call(IntStream.range(0, IDS));
		return (duration, warmup) -> Map.of("perSecond", caller.rate(duration));
	}

}
