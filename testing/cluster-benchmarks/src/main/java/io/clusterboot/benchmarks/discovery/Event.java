package io.clusterboot.benchmarks.discovery;

/**
 * What happens to the instances, in the order of a trial. The kill is last, because it
 * cannot be undone.
 */
enum Event {

	restart("rolling restart"), freeze("freeze"), kill("kill");

	private final String label;

	Event(String label) {
		this.label = label;
	}

	String label() {
		return this.label;
	}

}
