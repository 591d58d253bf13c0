package io.clusterboot.benchmarks.entities;

/** The state and the work of an entity. */
class Counter {

	private int count;

	/** Counts a call, and writes the count into its payload. */
	final byte[] count(byte[] payload) {
		return Payload.setCount(payload, ++this.count);
	}

}
