package io.clusterboot.simulator.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * Records the handshakes and the latest gossip of the present and the previous
 * incarnation of each node, to replay them.
 */
final class FrameRecorder {

	private static final int MAX_GOSSIP_FRAMES = 20;

	/** The largest cluster in which frames are recorded. */
	private static final int MAX_NODES = 200;

	private final Map<SimulatedNode, Incarnation> present = new HashMap<>();

	private final Map<SimulatedNode, Incarnation> earlier = new HashMap<>();

	void record(SimulatedNode node, Output.Send send, Connections connections) {
		boolean isRecorded = send.frame() instanceof Frame.Hello || send.frame() instanceof Frame.Gossip;
		if (!isRecorded || node.cluster().setup().nodes().size() > MAX_NODES) {
			return;
		}
		Incarnation incarnation = incarnation(node);
		if (send.frame() instanceof Frame.Gossip) {
			incarnation.gossip.add(send.frame());
			if (incarnation.gossip.size() > MAX_GOSSIP_FRAMES) {
				incarnation.gossip.remove();
			}
			return;
		}
		Connection connection = connections.get(node, send.link());
		if (connection != null) {
			incarnation.handshakes.put(connection.target, send.frame());
		}
	}

	private Incarnation incarnation(SimulatedNode node) {
		Incarnation incarnation = this.present.get(node);
		if (incarnation == null || !incarnation.id.equals(node.id())) {
			if (incarnation != null) {
				this.earlier.put(node, incarnation);
			}
			incarnation = new Incarnation(node.id());
			this.present.put(node, incarnation);
		}
		return incarnation;
	}

	/**
	 * Returns the frames that the previous incarnation of a node sent to another node.
	 */
	List<Frame> of(SimulatedNode node, SimulatedNode target) {
		Incarnation incarnation = this.earlier.get(node);
		@Nullable Frame hello = (incarnation != null) ? incarnation.handshakes.get(target) : null;
		if (incarnation == null || hello == null) {
			return List.of();
		}
		List<Frame> frames = new ArrayList<>();
		frames.add(hello);
		frames.addAll(incarnation.gossip);
		return frames;
	}

	/** The recorded frames of one incarnation. */
	private static final class Incarnation {

		private final NodeId id;

		private final Map<SimulatedNode, Frame> handshakes = new HashMap<>();

		private final Deque<Frame> gossip = new ArrayDeque<>();

		Incarnation(NodeId id) {
			this.id = id;
		}

	}

}
