package io.clusterboot.benchmarks.membership;

/**
 * A system whose membership is measured. The constants are the values of an option.
 */
enum Contender {

	clusterboot("Cluster Boot"), pekko("Pekko"), scalecube("ScaleCube"), baseline("baseline");

	private final String label;

	Contender(String label) {
		this.label = label;
	}

	String label() {
		return this.label;
	}

	boolean isPeer() {
		return this == pekko || this == scalecube;
	}

	/** Starts a node without an application, and may return before it is a member. */
	Node start(int port, int seedPort) {
		return switch (this) {
			case clusterboot, baseline -> ClusterBootNode.start(port, seedPort);
			case pekko -> new PekkoNode(port, seedPort);
			case scalecube -> new ScaleCubeNode(port, seedPort);
		};
	}

}
