package io.clusterboot.benchmarks.replicas;

/**
 * A system that takes turns. The constants are the values of an option.
 */
enum Contender {

	clusterboot("Cluster Boot"), redis("Redis"), hazelcast("Hazelcast"), pekko("Pekko"), caffeine("plain cache"),
	baseline("baseline");

	private final String label;

	Contender(String label) {
		this.label = label;
	}

	String label() {
		return this.label;
	}

	boolean takes(Measure measure) {
		return switch (this) {
			case clusterboot -> true;
			case redis -> measure != Measure.entities && measure != Measure.messages && measure != Measure.hit;
			case hazelcast -> measure == Measure.entity || measure == Measure.entities;
			case pekko -> measure == Measure.call || measure == Measure.calls || measure == Measure.messages;
			case caffeine -> measure == Measure.hit;
			case baseline -> measure != Measure.limit && measure != Measure.limits && measure != Measure.busy
					&& measure != Measure.hit;
		};
	}

}
