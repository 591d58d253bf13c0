package io.clusterboot.simulator.cluster;

import java.util.ArrayDeque;
import java.util.Deque;

import io.clusterboot.internal.Limits;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.transport.grpc.WireFormat;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection. Frames arrive in order and wait while the network is
 * cut.
 */
final class Pipe {

	/**
	 * The limit of waiting bytes. As in the real transport, a link that exceeds it is
	 * closed.
	 */
	private static final long MAX_QUEUE_BYTES = 4 << 20;

	private final Connections connections;

	private final Connection connection;

	private final boolean forward;

	private final Deque<QueuedFrame> waiting = new ArrayDeque<>();

	private @Nullable WireFormat format;

	private boolean finished;

	/** Whether a segment was lost so often that the connection will be reset. */
	private boolean stuck;

	private long arrival;

	private int underWay;

	private long queueBytes;

	private long blockedSince = -1;

	Pipe(Connections connections, Connection connection, boolean forward) {
		this.connections = connections;
		this.connection = connection;
		this.forward = forward;
	}

	private SimulatedNode sender() {
		return this.forward ? this.connection.dialler : this.connection.target;
	}

	private SimulatedNode receiver() {
		return this.forward ? this.connection.target : this.connection.dialler;
	}

	private long receiverLink() {
		return this.forward ? this.connection.acceptedId : this.connection.dialledId;
	}

	void send(Frame frame) {
		QueuedFrame queued = pack(frame);
		this.queueBytes += queued.size;
		this.connections.traffic().queued(this.queueBytes);
		this.waiting.add(queued);
		pump();
		if (this.queueBytes > MAX_QUEUE_BYTES) {
			this.connections.end(this.connection, Disconnect.RESET);
		}
	}

	private QueuedFrame pack(Frame frame) {
		if (!this.connections.traffic().isWire()) {
			return new QueuedFrame(frame, null, TrafficMeter.ASSUMED_BYTES);
		}
		byte[] bytes = format().encode(frame);
		if (bytes.length > Limits.FRAME_BYTES) {
			throw new IllegalStateException("A frame of " + bytes.length + " bytes is more than a link may carry");
		}
		this.connections.traffic().bytes(bytes.length);
		return new QueuedFrame(null, bytes, bytes.length);
	}

	private WireFormat format() {
		WireFormat present = this.format;
		if (present == null) {
			present = new WireFormat();
			this.format = present;
		}
		return present;
	}

	/** Marks the end of the stream. */
	void finish() {
		this.finished = true;
		pump();
		drained();
	}

	boolean isFinished() {
		return this.finished;
	}

	/** Sends all waiting frames that can be sent now. */
	void pump() {
		if (this.connection.closed || this.stuck || !this.connection.isEstablished()) {
			return;
		}
		// a cut in the opposite direction blocks acknowledgements
		if (this.connections.conditions().isBroken(sender(), receiver())) {
			block();
			return;
		}
		this.blockedSince = -1;
		SimulatedCluster cluster = this.connections.cluster();
		while (!this.waiting.isEmpty()) {
			QueuedFrame queued = this.waiting.remove();
			long delay = this.connections.conditions().delay(sender(), receiver());
			if (delay >= NetworkConditions.RESET_TIMEOUT_MS) {
				this.stuck = true;
				cluster.after(NetworkConditions.RESET_TIMEOUT_MS,
						() -> this.connections.end(this.connection, Disconnect.RESET));
				return;
			}
			long rate = this.connections.conditions().receptionRate(receiver());
			long taking = (rate > 0) ? queued.size * 1000L / rate : 0;
			this.arrival = Math.max(this.arrival, cluster.now() + delay) + taking;
			this.underWay++;
			cluster.at(this.arrival, () -> arrived(queued));
		}
	}

	private void arrived(QueuedFrame queued) {
		this.underWay--;
		this.queueBytes -= queued.size;
		if (this.connection.closed) {
			return;
		}
		long link = receiverLink();
		if (link != 0 && this.connections.get(receiver(), link) == this.connection) {
			unpack(queued, link);
		}
		drained();
	}

	private void unpack(QueuedFrame queued, long link) {
		Frame frame = queued.frame;
		if (frame == null && queued.bytes != null) {
			frame = format().decode(queued.bytes);
		}
		if (frame != null) {
			receiver().receive(new Input.FrameReceived(link, frame));
		}
	}

	/** Delivers the end of the stream once all frames have arrived. */
	void drained() {
		if (this.finished && this.underWay == 0 && this.waiting.isEmpty() && !this.connection.closed) {
			SimulatedCluster cluster = this.connections.cluster();
			cluster.after(this.connections.conditions().delay(sender(), receiver()), () -> {
				if (!this.connection.closed) {
					this.connections.onFinished(this.connection, this.forward);
				}
			});
		}
	}

	private void block() {
		if (this.blockedSince < 0 && (!this.waiting.isEmpty() || this.finished)) {
			SimulatedCluster cluster = this.connections.cluster();
			long since = cluster.now();
			this.blockedSince = since;
			cluster.after(NetworkConditions.RESET_TIMEOUT_MS, () -> {
				if (this.blockedSince == since && !this.connection.closed) {
					this.connections.end(this.connection, Disconnect.RESET);
				}
			});
		}
	}

	/**
	 * A frame in transit, encoded or not.
	 *
	 * @param frame the frame
	 * @param bytes the encoded frame
	 * @param size the size in bytes
	 */
	private record QueuedFrame(@Nullable Frame frame, byte @Nullable [] bytes, int size) {
	}

}
