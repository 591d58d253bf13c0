package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.ClusterId;
import io.clusterboot.Evidence;
import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.VoterSet;

/**
 * Seeds for fuzz tests: one message of each kind as nodes write it, and random input for
 * a {@link MessageGenerator}.
 */
final class FuzzSeeds {

	private static final int RANDOM_INPUTS = 40;

	private FuzzSeeds() {
	}

	/** Messages and random input, each after a first byte that tells them apart. */
	static Stream<byte[]> of(Stream<byte[]> messages) {
		return Stream.concat(messages.map((message) -> after(0, message)),
				randomInput().map((bytes) -> after(1, bytes)));
	}

	/** Random input that is the same in each run. */
	static Stream<byte[]> randomInput() {
		Random random = new Random(7);
		return Stream.generate(() -> {
			byte[] bytes = new byte[16 + random.nextInt(400)];
			random.nextBytes(bytes);
			return bytes;
		}).limit(RANDOM_INPUTS);
	}

	static Stream<byte[]> frames() {
		NodeId self = FrameFuzzTests.NODES.get(0);
		NodeId other = FrameFuzzTests.NODES.get(1);
		Fingerprint fingerprint = new Fingerprint(1, -2);
		Digest digest = new Digest(fingerprint, fingerprint, fingerprint);
		return Stream
			.<Frame>of(new Frame.Hello(greeting(), new ClusterId(1, 2), other), new Frame.Accepted(self),
					new Frame.Rejected(Rejection.REMOVED, "removed", self),
					new Frame.Gossip(1, 2, delta(), SeenSet.received(fingerprint, new long[] { 3 })),
					new Frame.Gossip(2, 2, Delta.EMPTY, SeenSet.complete(fingerprint)), new Frame.GossipAck(7),
					new Frame.Probe(1, digest), new Frame.ProbeAck(1, digest),
					new Frame.VoteRequest(5, 0, 0, 0, null, 1, 0), new Frame.Vote(5, true, 0, 0, 0, null),
					new Frame.VoteRelease(), new Frame.IndirectProbeRequest(9, other),
					new Frame.IndirectProbeReply(9, other, Frame.IndirectProbeOutcome.SILENT),
					new Frame.ReconcileSums(4, List.of(fingerprint, fingerprint)),
					new Frame.ReconcileHashes(4, 2, List.of(1), List.of(new Frame.NodeHash(5, fingerprint))),
					new Frame.ReconcileRecords(4, delta(), List.of(5L), true),
					new Frame.Dissolve(new ClusterId(3, 4), other.address()))
			.map((frame) -> new FrameCodec().encode(frame));
	}

	static Stream<byte[]> calls() {
		NodeId self = FrameFuzzTests.NODES.get(0);
		ClusterId clusterId = new ClusterId(1, 2);
		GroupSummary summary = new GroupSummary(clusterId, true, true, 3, self);
		Stream<byte[]> requests = Stream
			.<Request>of(new Request.Query(greeting(), null), new Request.Query(greeting(), summary),
					new Request.Join(greeting(), clusterId, self, new TreeSet<>(List.of("web")), "1.0",
							Map.of("zone", "a"), settings()))
			.map(WireFormat::encode);
		Stream<byte[]> responses = Stream
			.<Response>of(new Response.Clustered(summary, self, true), new Response.Starting(self, 0),
					new Response.Welcome(clusterId, delta()),
					new Response.Rejected(Rejection.STALE_INCARNATION, "known", 8))
			.map(WireFormat::encode);
		return Stream.concat(requests, responses);
	}

	private static Greeting greeting() {
		return new Greeting("test", 1, 1, FrameFuzzTests.NODES.get(0));
	}

	private static Delta delta() {
		NodeId first = FrameFuzzTests.NODES.get(0);
		NodeId second = FrameFuzzTests.NODES.get(1);
		return new Delta(
				List.of(MemberRecord.of(first, MemberStatus.UP, 1, new TreeSet<>(List.of("web")), "1.0"),
						MemberRecord.of(second, MemberStatus.JOINING, 0, new TreeSet<>(), "")),
				List.of(FrameFuzzTests.NODES.get(2)), 1,
				List.of(new ObservationRow(first, 1, new TreeMap<>(Map.of(second, Evidence.CRASHED)))),
				List.of(NodeData.of(first, 1, Map.of("zone", "a"), null, settings())),
				new GroupState(3, first, voters(first), voters(first, second), settings()));
	}

	private static GroupSettings settings() {
		return new GroupSettings(5, QuorumMode.SEEDS, List.of(FrameFuzzTests.NODES.get(0).address()));
	}

	private static VoterSet voters(NodeId... voters) {
		return new VoterSet(QuorumMode.SEEDS, Stream.of(voters).map(NodeId::address).toList());
	}

	private static byte[] after(int first, byte[] bytes) {
		byte[] all = new byte[bytes.length + 1];
		all[0] = (byte) first;
		System.arraycopy(bytes, 0, all, 1, bytes.length);
		return all;
	}

}
