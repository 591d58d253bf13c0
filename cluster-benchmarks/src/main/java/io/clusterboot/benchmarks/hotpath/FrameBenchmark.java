package io.clusterboot.benchmarks.hotpath;

import java.util.List;

import io.clusterboot.ClusterId;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.transport.grpc.WireFormat;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Encodes and decodes frames: a probe, which every link carries each second, gossip with
 * one change, and the complete tables.
 */
public class FrameBenchmark extends HotPath {

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private final WireFormat link = new WireFormat();

	private Frame probe = new Frame.GossipAck(0);

	private Frame gossip = new Frame.GossipAck(0);

	private Response welcome = new Response.Starting(SampleCluster.id(0), 0);

	private byte[] probeBytes = {};

	private byte[] gossipBytes = {};

	private byte[] welcomeBytes = {};

	/**
	 * Creates the frames. All members except one have seen the state of the gossip.
	 */
	@Setup
	public void prepare() {
		Tables tables = SampleCluster.of(this.members);
		this.probe = new Frame.Probe(1234, tables.digest());
		long[] words = new long[(this.members + 63) / 64];
		for (int i = 0; i < this.members - 1; i++) {
			words[i / 64] |= 1L << i;
		}
		Delta news = new Delta(List.of(SampleCluster.record(1).withStatus(MemberStatus.LEAVING)), List.of(), 7,
				List.of(), List.of());
		this.gossip = new Frame.Gossip(99, 98, news, SeenSet.received(tables.members().fingerprint(), words));
		this.welcome = new Response.Welcome(new ClusterId(1, 2), tables.toDelta());
		this.link.decode(this.link.encode(this.probe));
		this.probeBytes = this.link.encode(this.probe);
		this.gossipBytes = this.link.encode(this.gossip);
		this.welcomeBytes = WireFormat.encode(this.welcome);
	}

	/**
	 * Encodes a probe with the same digest as the previous one.
	 * @return the encoded frame
	 */
	@Benchmark
	public byte[] encodeProbe() {
		return this.link.encode(this.probe);
	}

	/**
	 * Decodes the probe.
	 * @return the probe
	 */
	@Benchmark
	public Frame decodeProbe() {
		return this.link.decode(this.probeBytes);
	}

	/**
	 * Encodes the new status of one member and the set of members that have seen it.
	 * @return the encoded frame
	 */
	@Benchmark
	public byte[] encodeGossip() {
		return this.link.encode(this.gossip);
	}

	/**
	 * Decodes the gossip.
	 * @return the frame
	 */
	@Benchmark
	public Frame decodeGossip() {
		return this.link.decode(this.gossipBytes);
	}

	/**
	 * Encodes the complete state for a joining node.
	 * @return the encoded response
	 */
	@Benchmark
	public byte[] encodeWelcome() {
		return WireFormat.encode(this.welcome);
	}

	/**
	 * Decodes the complete state.
	 * @return the response
	 */
	@Benchmark
	public Response decodeWelcome() {
		return WireFormat.decodeResponse(this.welcomeBytes);
	}

}
