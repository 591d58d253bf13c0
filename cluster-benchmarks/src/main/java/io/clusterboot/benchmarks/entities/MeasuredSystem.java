package io.clusterboot.benchmarks.entities;

/** The ways to call another member. */
enum MeasuredSystem {

	/** Entities without Spring. */
	engine,

	/** The plain ask, to compare with {@link #engine}. */
	ask,

	/** Entities as applications use them. */
	spring,

	/** A service, to compare with {@link #spring}. */
	exchange,

	/** The cluster sharding of Pekko. */
	pekko,

	/** The entry processor of Hazelcast. */
	hazelcast;

	Pair start() throws InterruptedException {
		return switch (this) {
			case engine -> new EnginePair.Entities();
			case ask -> new EnginePair.Ask();
			case spring -> new SpringPair.Entities();
			case exchange -> new SpringPair.Exchange();
			case pekko -> new PekkoPair();
			case hazelcast -> new HazelcastPair();
		};
	}

	boolean isClusterBootEntities() {
		return this == engine || this == spring;
	}

}
