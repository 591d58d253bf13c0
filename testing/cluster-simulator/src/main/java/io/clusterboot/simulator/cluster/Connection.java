package io.clusterboot.simulator.cluster;

/**
 * A TCP connection that carries one link.
 */
final class Connection {

	final SimulatedNode dialler;

	final SimulatedNode target;

	/**
	 * The number of the link at the dialling node, or 0 if frames to it are discarded.
	 */
	final long dialledId;

	final Pipe forward;

	final Pipe backward;

	/**
	 * The number of the link at the accepting node, or 0 until the connection is
	 * established.
	 */
	long acceptedId;

	boolean closed;

	Channels.Use channel = Channels.Use.NONE;

	Connection(Connections connections, SimulatedNode dialler, SimulatedNode target, long dialledId) {
		this.dialler = dialler;
		this.target = target;
		this.dialledId = dialledId;
		this.forward = new Pipe(connections, this, true);
		this.backward = new Pipe(connections, this, false);
	}

	boolean isEstablished() {
		return this.acceptedId != 0;
	}

	void close(boolean reset) {
		this.closed = true;
		this.channel.release(reset);
		this.channel = Channels.Use.NONE;
	}

}
