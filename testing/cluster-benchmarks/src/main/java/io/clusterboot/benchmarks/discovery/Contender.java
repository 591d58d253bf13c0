package io.clusterboot.benchmarks.discovery;

/**
 * A way in which the applications find each other. The constants are the values of an
 * option.
 */
enum Contender {

	clusterboot("Cluster Boot", "cluster-boot"), tuned("Eureka, tuned", "eureka,tuned"),
	shortest("Eureka, shortest lease", "eureka,tuned,shortest"), eureka("Eureka, defaults", "eureka");

	private final String label;

	private final String profiles;

	Contender(String label, String profiles) {
		this.label = label;
		this.profiles = profiles;
	}

	String label() {
		return this.label;
	}

	/** Returns the profiles that choose the files in {@code discovery/config}. */
	String profiles() {
		return this.profiles;
	}

	/** Returns the module whose libraries the gateway and the services add. */
	String module() {
		return hasRegistry() ? "eureka" : "cluster-boot";
	}

	boolean hasRegistry() {
		return this != clusterboot;
	}

	/** Returns whether an instance is taken out of service some time before it stops. */
	boolean drains() {
		return this == tuned || this == shortest;
	}

}
