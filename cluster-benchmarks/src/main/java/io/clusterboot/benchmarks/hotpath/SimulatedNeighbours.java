package io.clusterboot.benchmarks.hotpath;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.node.MembershipProtocol;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.overlay.Overlay;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.settings.ClusterSettings;

/**
 * Runs a node without its transport under virtual time. Simulated neighbours answer all
 * of its requests immediately.
 */
final class SimulatedNeighbours {

	private static final ClusterId CLUSTER = new ClusterId(1, 2);

	/**
	 * The time until all links are open, including those that other nodes should have
	 * opened.
	 */
	private static final long SETTLED = 8000;

	private final int members;

	private final Tables population;

	private final MembershipProtocol node;

	private final Queue<Input> answers = new ArrayDeque<>();

	/** The links that the node opened, by target. */
	private final Map<NodeId, Long> dialled = new TreeMap<>();

	/** The links to the observers of the node. */
	private final List<Long> links = new ArrayList<>();

	private long now;

	private long sequence;

	private long version = 1;

	/** The digest of the node, which all neighbours share. */
	private Digest digest;

	SimulatedNeighbours(int members) {
		this.members = members;
		this.population = SampleCluster.of(members);
		int self = members / 2;
		ClusterSettings defaults = ClusterSettings.builder().address(SampleCluster.id(self).address()).build();
		this.node = new MembershipProtocol(
				defaults.toBuilder().seedNodes(List.of(SampleCluster.id(0).address())).build(),
				SampleCluster.id(self).incarnation(), PreviousIncarnation.NONE, 1, new Random(1), this::answer);
		this.digest = this.population.digest();
		deliver(new Input.Start(0, 0));
		updateDigest();
		advance(SETTLED);
		MemberRecord own = Objects.requireNonNull(this.population.members().get(SampleCluster.id(self)));
		int observers = defaults.failureDetector().observers();
		Overlay.of(this.population.members(), observers)
			.observersOf(own)
			.forEach((id) -> this.links.add(Objects.requireNonNull(this.dialled.get(id))));
		knownGossip();
	}

	/** Simulates one idle second, in which each neighbour sends and receives a probe. */
	long idleSecond() {
		long step = 1000 / this.links.size();
		for (int i = 0; i < this.links.size(); i++) {
			advance(step);
			deliver(new Input.FrameReceived(this.links.get(i), new Frame.Probe(++this.sequence, this.digest)));
		}
		return this.now;
	}

	/** Receives gossip that contains no news. */
	long knownGossip() {
		advance(1);
		gossip(SampleCluster.data(1, this.version));
		return this.now;
	}

	/** Receives gossip with a change, which the node forwards to the other neighbours. */
	long newGossip() {
		this.version++;
		gossip(SampleCluster.data(1, this.version));
		updateDigest();
		advance(50);
		return this.now;
	}

	private void gossip(NodeData data) {
		Delta delta = new Delta(List.of(), List.of(), this.population.members().removals(), List.of(), List.of(data));
		deliver(new Input.FrameReceived(this.links.get(0), new Frame.Gossip(++this.sequence, 0, delta,
				SeenSet.complete(this.population.members().fingerprint()))));
	}

	private void updateDigest() {
		ProtocolState protocolState = this.node.protocolState();
		if (protocolState == null) {
			throw new IllegalStateException("The node is not a member");
		}
		this.digest = protocolState.tables().digest();
	}

	private void deliver(Input input) {
		Input next = input;
		while (next != null) {
			this.node.handle(next, this.now);
			next = this.answers.poll();
		}
	}

	private void advance(long millis) {
		long target = this.now + millis;
		while (this.node.nextDeadline() <= target) {
			this.now = Math.max(this.now, this.node.nextDeadline());
			deliver(new Input.Tick());
		}
		this.now = target;
	}

	private void answer(Output output) {
		if (output instanceof Output.Send send) {
			answer(send.link(), send.frame());
		}
		else if (output instanceof Output.Call call) {
			Response response = (call.request() instanceof Request.Join)
					? new Response.Welcome(CLUSTER, this.population.toDelta())
					: new Response.Clustered(new GroupSummary(CLUSTER, true, true, this.members, SampleCluster.id(0)),
							SampleCluster.id(0), true);
			this.answers.add(new Input.CallAnswered(call.call(), response));
		}
	}

	private void answer(long link, Frame frame) {
		if (frame instanceof Frame.Hello hello) {
			this.dialled.put(hello.target(), link);
			this.answers.add(new Input.FrameReceived(link, new Frame.Accepted(hello.target())));
		}
		else if (frame instanceof Frame.Probe probe) {
			this.answers.add(new Input.FrameReceived(link, new Frame.ProbeAck(probe.sequence(), this.digest)));
		}
		else if (frame instanceof Frame.Gossip gossip) {
			this.answers.add(new Input.FrameReceived(link, new Frame.GossipAck(gossip.sequence())));
		}
	}

}
