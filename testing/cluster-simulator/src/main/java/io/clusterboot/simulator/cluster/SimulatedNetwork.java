package io.clusterboot.simulator.cluster;

import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;

import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * The network of a simulated cluster, with the behaviour of TCP. Frames of a link arrive
 * in order, loss delays them, and a cut holds them back until the connection is reset.
 */
public final class SimulatedNetwork {

	private final SimulatedCluster cluster;

	private final SplittableRandom random;

	private final NetworkConditions conditions;

	private final Connections connections;

	private final Channels channels;

	private final Calls calls;

	private final TrafficMeter traffic;

	private final FrameRecorder recordings = new FrameRecorder();

	SimulatedNetwork(SimulatedCluster cluster, SplittableRandom random, boolean wire) {
		this.cluster = cluster;
		this.random = random;
		this.conditions = new NetworkConditions(random.split());
		this.traffic = new TrafficMeter(wire);
		this.channels = new Channels(cluster, this.conditions, this.traffic);
		this.connections = new Connections(cluster, this.conditions, this.channels, this.traffic, random.split());
		this.calls = new Calls(cluster, this.conditions, this.channels, this.traffic);
	}

	/**
	 * Returns the counters of the traffic.
	 * @return the counters
	 */
	public TrafficMeter traffic() {
		return this.traffic;
	}

	/**
	 * Cuts the traffic from some nodes to others in one direction.
	 * @param from the senders
	 * @param to the receivers
	 * @return the disturbance
	 */
	public Disturbance cut(Collection<SimulatedNode> from, Collection<SimulatedNode> to) {
		return begin(new Disturbance(Disturbance.Kind.CUT, from, to, 1, 0, 0));
	}

	/**
	 * Cuts all traffic between two groups.
	 * @param one the first group
	 * @param other the other group
	 * @return the disturbance for each direction
	 */
	public List<Disturbance> cutBothWays(Collection<SimulatedNode> one, Collection<SimulatedNode> other) {
		return List.of(cut(one, other), cut(other, one));
	}

	/**
	 * Rejects the connections that some nodes open to others, as a firewall does. Open
	 * ones are reset, and new ones are refused although the process runs. Connections
	 * that are opened in the other direction keep working.
	 * @param from the nodes that open connections
	 * @param to the nodes that seem to refuse them
	 * @return the disturbance
	 */
	public Disturbance refuse(Collection<SimulatedNode> from, Collection<SimulatedNode> to) {
		Disturbance cut = begin(new Disturbance(Disturbance.Kind.REFUSING_CUT, from, to, 1, 0, 0));
		this.connections.reset(cut, 1);
		return cut;
	}

	/**
	 * Puts a proxy in front of nodes, which accepts connections while their process does
	 * not run.
	 * @param nodes the nodes
	 * @param silent whether the proxy keeps connections open until the process runs
	 * again, instead of closing them
	 * @return the disturbance
	 */
	public Disturbance proxy(Collection<SimulatedNode> nodes, boolean silent) {
		Disturbance.Kind kind = silent ? Disturbance.Kind.SILENT_PROXY : Disturbance.Kind.CLOSING_PROXY;
		return begin(new Disturbance(kind, this.cluster.nodes(), nodes, 1, 0, 0));
	}

	/**
	 * Loses segments.
	 * @param from the senders
	 * @param to the receivers
	 * @param rate the fraction of lost segments, from 0 to 1
	 * @return the disturbance
	 */
	public Disturbance loss(Collection<SimulatedNode> from, Collection<SimulatedNode> to, double rate) {
		return begin(new Disturbance(Disturbance.Kind.LOSS, from, to, rate, 0, 0));
	}

	/**
	 * Delays segments.
	 * @param from the senders
	 * @param to the receivers
	 * @param min the minimum additional delay in ms
	 * @param max the maximum additional delay in ms
	 * @return the disturbance
	 */
	public Disturbance delay(Collection<SimulatedNode> from, Collection<SimulatedNode> to, long min, long max) {
		return begin(new Disturbance(Disturbance.Kind.DELAY, from, to, 1, min, max));
	}

	/**
	 * Limits the rate at which receivers read. Without wire encoding a frame counts as
	 * 100 bytes.
	 * @param nodes the receivers
	 * @param bytesPerSecond the limit, at least 1
	 * @return the disturbance
	 */
	public Disturbance slowReceiver(Collection<SimulatedNode> nodes, long bytesPerSecond) {
		return begin(
				new Disturbance(Disturbance.Kind.SLOW_RECEIVER, this.cluster.nodes(), nodes, 1, 0, bytesPerSecond));
	}

	/**
	 * Resets connections at random.
	 * @param from the nodes at one end
	 * @param to the nodes at the other end
	 * @param mean the mean time until a connection is reset, in ms
	 * @return the disturbance
	 */
	public Disturbance resets(Collection<SimulatedNode> from, Collection<SimulatedNode> to, long mean) {
		Disturbance resets = begin(new Disturbance(Disturbance.Kind.RESETS, from, to, 1, 0, mean));
		resetSome(resets);
		return resets;
	}

	private void resetSome(Disturbance resets) {
		if (this.conditions.disturbances().contains(resets)) {
			long pause = 100;
			this.connections.reset(resets, (double) pause / resets.max());
			this.cluster.after(pause, () -> resetSome(resets));
		}
	}

	/**
	 * Replays the handshakes and gossip of the previous incarnation of a node on new
	 * connections to all running nodes.
	 * @param node the node
	 * @return the number of replayed frames
	 */
	public int replay(SimulatedNode node) {
		int played = 0;
		for (SimulatedNode target : this.cluster.nodes()) {
			List<Frame> frames = this.recordings.of(node, target);
			if (target != node && target.isRunning() && !frames.isEmpty()) {
				this.connections.inject(node, target, frames);
				played += frames.size();
			}
		}
		return played;
	}

	private Disturbance begin(Disturbance disturbance) {
		this.conditions.disturbances().add(disturbance);
		this.cluster.reportDisturbance(disturbance.toString());
		return disturbance;
	}

	/**
	 * Ends a disturbance.
	 * @param disturbance the disturbance, which may have ended already
	 */
	public void end(Disturbance disturbance) {
		if (this.conditions.disturbances().remove(disturbance)) {
			this.cluster.reportDisturbance("end of " + disturbance);
			this.connections.resumeTraffic();
		}
	}

	/** Ends all disturbances. */
	public void heal() {
		if (!this.conditions.disturbances().isEmpty()) {
			this.conditions.disturbances().clear();
			this.cluster.reportDisturbance("heal");
			this.connections.resumeTraffic();
		}
	}

	/**
	 * Returns whether the traffic from one node to another is cut.
	 * @param from the sender
	 * @param to the receiver
	 * @return true while the traffic is dropped or the connections of the sender are
	 * refused
	 */
	public boolean isCut(SimulatedNode from, SimulatedNode to) {
		return this.conditions.isCut(from, to);
	}

	/**
	 * Returns whether the traffic between two nodes is disturbed.
	 * @param one the first node
	 * @param other the other node
	 * @return true while it is disturbed in any direction
	 */
	public boolean isDisturbed(SimulatedNode one, SimulatedNode other) {
		for (Disturbance disturbance : this.conditions.disturbances()) {
			if (disturbance.affectsTraffic() && (disturbance.concerns(one.index(), other.index())
					|| disturbance.concerns(other.index(), one.index()))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Returns whether the network is disturbed.
	 * @return true while there is a disturbance other than a proxy
	 */
	public boolean isDisturbed() {
		for (Disturbance disturbance : this.conditions.disturbances()) {
			if (disturbance.affectsTraffic()) {
				return true;
			}
		}
		return false;
	}

	void perform(SimulatedNode node, Output.Network output) {
		if (this.cluster.listeners().wantsMessages()) {
			SimulatedNode receiver = receiver(node, output);
			if (receiver != null) {
				this.cluster.listeners().forEach((listener) -> listener.onMessageSent(node, receiver, output));
			}
		}
		if (output instanceof Output.Send send) {
			this.traffic.sent();
			this.recordings.record(node, send, this.connections);
			this.connections.send(node, send);
		}
		else if (output instanceof Output.Dial dial) {
			this.connections.dial(node, dial);
		}
		else if (output instanceof Output.Close close) {
			this.connections.close(node, close.link());
		}
		else if (output instanceof Output.Call call) {
			this.calls.call(node, call, this.random.nextInt(50) == 0);
		}
		else if (output instanceof Output.Reply reply) {
			this.calls.reply(node, reply);
		}
	}

	private @Nullable SimulatedNode receiver(SimulatedNode node, Output.Network output) {
		if (output instanceof Output.Send send) {
			return this.connections.peer(node, send.link());
		}
		if (output instanceof Output.Close close) {
			return this.connections.peer(node, close.link());
		}
		if (output instanceof Output.Call call) {
			return this.cluster.at(call.address());
		}
		return (output instanceof Output.Reply reply) ? this.calls.caller(reply.call()) : null;
	}

	void processEnded(SimulatedNode node) {
		this.connections.processEnded(node);
		this.calls.processEnded(node);
		this.channels.processEnded(node);
	}

}
