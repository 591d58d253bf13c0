package io.clusterboot.simulator.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * Opens and closes the simulated TCP connections.
 */
final class Connections {

	/** How long a node waits for a connection. */
	private static final long CONNECT_TIMEOUT_MS = 2000;

	private static final long RETRY_INTERVAL_MS = 200;

	private static final long NOT_ESTABLISHED = 0;

	private final SimulatedCluster cluster;

	private final NetworkConditions conditions;

	private final Channels channels;

	private final TrafficMeter traffic;

	private final SplittableRandom random;

	/** The connections by node and link number. Numbers of dialled links are positive. */
	private final List<Map<Long, Connection>> byNode = new ArrayList<>();

	private long nextAccepted = -1;

	Connections(SimulatedCluster cluster, NetworkConditions conditions, Channels channels, TrafficMeter traffic,
			SplittableRandom random) {
		this.cluster = cluster;
		this.conditions = conditions;
		this.channels = channels;
		this.traffic = traffic;
		this.random = random;
	}

	private Map<Long, Connection> of(SimulatedNode node) {
		while (this.byNode.size() <= node.index()) {
			this.byNode.add(new LinkedHashMap<>());
		}
		return this.byNode.get(node.index());
	}

	@Nullable Connection get(SimulatedNode node, long link) {
		return of(node).get(link);
	}

	/** Returns the node at the other end of a link, or null if the link is closed. */
	@Nullable SimulatedNode peer(SimulatedNode node, long link) {
		Connection connection = get(node, link);
		if (connection == null) {
			return null;
		}
		return (link > 0) ? connection.target : connection.dialler;
	}

	void dial(SimulatedNode node, Output.Dial dial) {
		SimulatedNode target = this.cluster.at(dial.address());
		long link = dial.link();
		if (target == null) {
			failUnknownHost(node, link, dial.address());
			return;
		}
		Connection connection = new Connection(this, node, target, link);
		of(node).put(link, connection);
		connect(connection, this.cluster.now());
	}

	private void failUnknownHost(SimulatedNode node, long link, NodeAddress address) {
		long process = node.process();
		this.cluster.after(RETRY_INTERVAL_MS, () -> {
			if (process == node.process()) {
				node.receive(new Input.LinkClosed(link, Disconnect.UNREACHABLE, "no such host " + address.host()));
			}
		});
	}

	private void connect(Connection connection, long since) {
		if (connection.closed) {
			return;
		}
		if (!this.conditions.isBroken(connection.dialler, connection.target)) {
			this.cluster.after(roundTrip(connection), () -> accept(connection));
		}
		else if (this.cluster.now() - since >= CONNECT_TIMEOUT_MS) {
			end(connection, Disconnect.UNREACHABLE);
		}
		else {
			this.cluster.after(RETRY_INTERVAL_MS, () -> connect(connection, since));
		}
	}

	private void accept(Connection connection) {
		if (connection.closed) {
			return;
		}
		switch (this.conditions.acceptance(connection.dialler, connection.target)) {
			case ACCEPTED -> shakeHands(connection);
			case REFUSED -> end(connection, Disconnect.REFUSED);
			case CLOSED, HELD -> notifyPeer(connection, connection.target, connection.dialler);
		}
	}

	private void shakeHands(Connection connection) {
		long process = connection.target.process();
		connection.channel = this.channels.acquire(connection.dialler, connection.target, () -> {
			if (!connection.target.isRunning() || connection.target.process() != process) {
				end(connection, Disconnect.RESET);
			}
			else if (!connection.closed) {
				establish(connection);
			}
		}, () -> end(connection, Disconnect.RESET));
	}

	private void establish(Connection connection) {
		connection.acceptedId = this.nextAccepted--;
		of(connection.target).put(connection.acceptedId, connection);
		connection.forward.pump();
		if (connection.forward.isFinished()) {
			connection.forward.drained();
		}
	}

	private long roundTrip(Connection connection) {
		return this.conditions.delay(connection.dialler, connection.target)
				+ this.conditions.delay(connection.target, connection.dialler)
				+ this.conditions.delay(connection.dialler, connection.target);
	}

	void send(SimulatedNode node, Output.Send send) {
		Connection connection = get(node, send.link());
		if (connection != null) {
			((send.link() > 0) ? connection.forward : connection.backward).send(send.frame());
		}
	}

	/** Closes a link. Frames that were sent before still arrive. */
	void close(SimulatedNode node, long link) {
		Connection connection = of(node).remove(link);
		if (connection == null) {
			return;
		}
		if (connection.acceptedId == NOT_ESTABLISHED) {
			connection.close(false);
		}
		else {
			((link > 0) ? connection.forward : connection.backward).finish();
		}
	}

	/** Closes the connection after everything that one side sent has arrived. */
	void onFinished(Connection connection, boolean byDialler) {
		connection.close(false);
		SimulatedNode other = byDialler ? connection.target : connection.dialler;
		long link = byDialler ? connection.acceptedId : connection.dialledId;
		if (of(other).remove(link, connection)) {
			other.receive(new Input.LinkClosed(link, Disconnect.CLOSED, "closed by the peer"));
		}
	}

	/** Ends the connection immediately and notifies both sides. */
	void end(Connection connection, Disconnect reason) {
		if (connection.closed) {
			return;
		}
		connection.close(true);
		if (of(connection.dialler).remove(connection.dialledId, connection)) {
			connection.dialler.receive(new Input.LinkClosed(connection.dialledId, reason, reason.name()));
		}
		if (connection.acceptedId != NOT_ESTABLISHED
				&& of(connection.target).remove(connection.acceptedId, connection)) {
			connection.target.receive(new Input.LinkClosed(connection.acceptedId, reason, reason.name()));
		}
	}

	/** Closes the connections of a terminated process, as the kernel does. */
	void processEnded(SimulatedNode node) {
		List<Connection> broken = new ArrayList<>(of(node).values());
		of(node).clear();
		for (Connection connection : broken) {
			SimulatedNode other = (connection.dialler == node) ? connection.target : connection.dialler;
			if (connection.acceptedId == NOT_ESTABLISHED) {
				connection.close(false);
			}
			else {
				notifyPeer(connection, node, other);
			}
		}
	}

	/**
	 * Resets a connection to a terminated process as soon as the peer can learn of it.
	 */
	private void notifyPeer(Connection connection, SimulatedNode from, SimulatedNode to) {
		if (connection.closed) {
			return;
		}
		if (this.conditions.isBroken(from, to) || this.conditions.isHeldByProxy(to, from)) {
			this.cluster.after(RETRY_INTERVAL_MS, () -> notifyPeer(connection, from, to));
		}
		else {
			this.cluster.after(this.conditions.delay(from, to), () -> end(connection, Disconnect.RESET));
		}
	}

	/** Resets a random share of the connections that a disturbance affects. */
	void reset(Disturbance resets, double share) {
		for (SimulatedNode node : this.cluster.nodes()) {
			for (Connection connection : List.copyOf(of(node).values())) {
				boolean counted = connection.dialler == node && connection.acceptedId != NOT_ESTABLISHED
						&& resets.concerns(node.index(), connection.target.index());
				if (counted && this.random.nextDouble() < share) {
					end(connection, Disconnect.RESET);
				}
			}
		}
	}

	/** Sends waiting frames after the network has improved. */
	void resumeTraffic() {
		for (SimulatedNode node : this.cluster.nodes()) {
			for (Connection connection : List.copyOf(of(node).values())) {
				if (connection.acceptedId != NOT_ESTABLISHED) {
					connection.forward.pump();
					connection.backward.pump();
				}
			}
		}
	}

	/** Sends frames on a new connection whose answers are discarded. */
	void inject(SimulatedNode pretended, SimulatedNode target, List<Frame> frames) {
		Connection connection = new Connection(this, pretended, target, 0);
		connection.acceptedId = this.nextAccepted--;
		of(target).put(connection.acceptedId, connection);
		frames.forEach(connection.forward::send);
	}

	SimulatedCluster cluster() {
		return this.cluster;
	}

	NetworkConditions conditions() {
		return this.conditions;
	}

	TrafficMeter traffic() {
		return this.traffic;
	}

}
