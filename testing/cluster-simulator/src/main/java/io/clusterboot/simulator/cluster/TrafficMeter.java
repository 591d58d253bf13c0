package io.clusterboot.simulator.cluster;

/**
 * Counts the traffic of a simulated network. Bytes are counted only with wire encoding
 * and do not include the headers of HTTP/2, TCP and IP.
 */
public final class TrafficMeter {

	/** The assumed size of a frame that is not encoded. */
	static final int ASSUMED_BYTES = 100;

	private boolean wire;

	private long frames;

	private long handshakes;

	private long bytes;

	private long maxQueueBytes;

	TrafficMeter(boolean wire) {
		this.wire = wire;
	}

	boolean isWire() {
		return this.wire;
	}

	/**
	 * Switches the wire encoding on or off.
	 * @param wire whether frames are encoded and their bytes are counted from now on
	 */
	public void encode(boolean wire) {
		this.wire = wire;
	}

	void sent() {
		this.frames++;
	}

	void bytes(long count) {
		this.bytes += count;
	}

	void queued(long queueBytes) {
		this.maxQueueBytes = Math.max(this.maxQueueBytes, queueBytes);
	}

	/**
	 * Returns the number of frames that all nodes have sent on links.
	 * @return the number of frames
	 */
	public long frames() {
		return this.frames;
	}

	/**
	 * Returns the bytes of all frames and calls.
	 * @return the number of bytes; 0 without wire encoding
	 */
	public long bytes() {
		return this.bytes;
	}

	/**
	 * Returns the maximum number of bytes that have waited at the sender of one link.
	 * @return the number of bytes; without wire encoding a frame counts as 100
	 */
	public long maxQueueBytes() {
		return this.maxQueueBytes;
	}

	void handshake() {
		this.handshakes++;
	}

	/**
	 * Returns how many handshakes have begun.
	 * @return the number; 0 if the nodes have no processor
	 */
	public long handshakes() {
		return this.handshakes;
	}

}
