package io.clusterboot.benchmarks.replicas;

import java.util.EnumSet;

/**
 * A system that takes turns. The constants are the values of an option.
 */
enum Contender {

	clusterboot("Cluster Boot"), redis("Redis"), hazelcast("Hazelcast"), pekko("Pekko"), grpc("gRPC"),
	caffeine("plain cache"), baseline("baseline");

	private final String label;

	Contender(String label) {
		this.label = label;
	}

	String label() {
		return this.label;
	}

	boolean takes(Measure measure) {
		return switch (this) {
			case clusterboot, baseline -> true;
			case redis -> EnumSet
				.of(Measure.lock, Measure.locks, Measure.call, Measure.calls, Measure.entity, Measure.limit,
						Measure.limits, Measure.busy)
				.contains(measure) || EnumSet.range(Measure.event, Measure.nested900k).contains(measure);
			case hazelcast -> measure == Measure.entity || measure == Measure.entities;
			case pekko -> measure == Measure.call || measure == Measure.calls || measure == Measure.messages;
			case grpc -> EnumSet.range(Measure.call10k, Measure.stream).contains(measure);
			case caffeine -> EnumSet.range(Measure.hit, Measure.evict).contains(measure);
		};
	}

}
