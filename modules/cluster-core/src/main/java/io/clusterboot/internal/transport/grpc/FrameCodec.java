package io.clusterboot.internal.transport.grpc;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.v1.Wire;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the frames that a link sends, and decodes the received ones, both in the order
 * of the link. A probe omits its digest if it is equal to that of the previous probe.
 * Each direction may have its own thread.
 */
final class FrameCodec implements Frame.Visitor<Wire.Frame.Builder> {

	private @Nullable Digest lastSent;

	private @Nullable Digest lastReceived;

	byte[] encode(Frame frame) {
		Wire.Frame.Builder wire = Wire.Frame.newBuilder();
		frame.accept(this, wire);
		return wire.build().toByteArray();
	}

	static byte[] bye(String reason) {
		return Wire.Frame.newBuilder()
			.setBye(Wire.Bye.newBuilder().setReason(DecodingLimits.shortened(reason)))
			.build()
			.toByteArray();
	}

	@Override
	public void visit(Frame.Hello hello, Wire.Frame.Builder wire) {
		wire.setHello(Wire.Hello.newBuilder()
			.setFrom(ValueCodec.write(hello.from()))
			.setClusterId(ValueCodec.write(hello.clusterId()))
			.setTarget(ValueCodec.write(hello.target())));
	}

	@Override
	public void visit(Frame.Accepted accepted, Wire.Frame.Builder wire) {
		wire.setAccepted(Wire.Accepted.newBuilder().setSelf(ValueCodec.write(accepted.self())));
	}

	@Override
	public void visit(Frame.Rejected rejected, Wire.Frame.Builder wire) {
		wire.setRejected(Wire.LinkRejected.newBuilder()
			.setReason(Wire.Rejection.valueOf(rejected.reason().name()))
			.setMessage(DecodingLimits.shortened(rejected.message()))
			.setSelf(ValueCodec.write(rejected.self())));
	}

	@Override
	public void visit(Frame.Gossip gossip, Wire.Frame.Builder wire) {
		Wire.Gossip.Builder message = Wire.Gossip.newBuilder()
			.setSequence(gossip.sequence())
			.setAcknowledged(gossip.acknowledged())
			.setSeen(ValueCodec.write(gossip.seen()));
		if (!gossip.delta().equals(Delta.EMPTY)) {
			message.setDelta(DeltaCodec.write(gossip.delta()));
		}
		wire.setGossip(message);
	}

	@Override
	public void visit(Frame.GossipAck ack, Wire.Frame.Builder wire) {
		wire.setGossipAck(Wire.GossipAck.newBuilder().setSequence(ack.sequence()));
	}

	@Override
	public void visit(Frame.Probe probe, Wire.Frame.Builder wire) {
		wire.setProbe(probe(probe.sequence(), probe.digest()));
	}

	@Override
	public void visit(Frame.ProbeAck ack, Wire.Frame.Builder wire) {
		wire.setProbeAck(probe(ack.sequence(), ack.digest()));
	}

	@Override
	public void visit(Frame.VoteRequest request, Wire.Frame.Builder wire) {
		wire.setVoteRequest(VoteCodec.write(request));
	}

	@Override
	public void visit(Frame.Vote vote, Wire.Frame.Builder wire) {
		wire.setVote(VoteCodec.write(vote));
	}

	@Override
	public void visit(Frame.VoteRelease release, Wire.Frame.Builder wire) {
		wire.setVoteRelease(Wire.VoteRelease.getDefaultInstance());
	}

	@Override
	public void visit(Frame.TakeOver takeOver, Wire.Frame.Builder wire) {
		wire.setTakeOver(Wire.TakeOver.getDefaultInstance());
	}

	@Override
	public void visit(Frame.IndirectProbeRequest request, Wire.Frame.Builder wire) {
		wire.setIndirectProbeRequest(Wire.IndirectProbeRequest.newBuilder()
			.setInquiry(request.inquiry())
			.setSubject(ValueCodec.write(request.subject())));
	}

	@Override
	public void visit(Frame.IndirectProbeReply reply, Wire.Frame.Builder wire) {
		wire.setIndirectProbeReply(Wire.IndirectProbeReply.newBuilder()
			.setInquiry(reply.inquiry())
			.setSubject(ValueCodec.write(reply.subject()))
			.setOutcome(Wire.IndirectProbeOutcome.valueOf(reply.outcome().name())));
	}

	@Override
	public void visit(Frame.ReconcileSums sums, Wire.Frame.Builder wire) {
		wire.setReconcileSums(
				Wire.ReconcileSums.newBuilder().setSession(sums.session()).addAllSums(ValueCodec.lanes(sums.sums())));
	}

	@Override
	public void visit(Frame.ReconcileHashes hashes, Wire.Frame.Builder wire) {
		wire.setReconcileHashes(Wire.ReconcileHashes.newBuilder()
			.setSession(hashes.session())
			.setBucketCount(hashes.bucketCount())
			.addAllBuckets(hashes.buckets())
			.addAllKeys(hashes.hashes().stream().map(Frame.NodeHash::key).toList())
			.addAllSums(ValueCodec.lanes(hashes.hashes().stream().map(Frame.NodeHash::sum).toList())));
	}

	@Override
	public void visit(Frame.ReconcileRecords records, Wire.Frame.Builder wire) {
		wire.setReconcileRecords(Wire.ReconcileRecords.newBuilder()
			.setSession(records.session())
			.setDelta(DeltaCodec.write(records.delta()))
			.addAllWanted(records.wanted())
			.setWantsAll(records.wantsAll()));
	}

	@Override
	public void visit(Frame.Dissolve dissolve, Wire.Frame.Builder wire) {
		wire.setDissolve(Wire.Dissolve.newBuilder()
			.setInto(ValueCodec.write(dissolve.into()))
			.setContact(ValueCodec.write(dissolve.contact())));
	}

	private Wire.Probe probe(long sequence, Digest digest) {
		Wire.Probe.Builder wire = Wire.Probe.newBuilder().setSequence(sequence);
		if (!digest.equals(this.lastSent)) {
			wire.setDigest(ValueCodec.write(digest));
			this.lastSent = digest;
		}
		return wire.build();
	}

	static Wire.Frame parse(byte[] bytes) throws MalformedFrameException {
		return DecodingLimits.parse(Wire.Frame.parser(), bytes, "Not a frame");
	}

	Frame decode(Wire.Frame wire) throws MalformedFrameException {
		return switch (wire.getKindCase()) {
			case HELLO -> hello(wire.getHello());
			case ACCEPTED -> new Frame.Accepted(ValueCodec.read(wire.getAccepted().getSelf()));
			case REJECTED -> rejected(wire.getRejected());
			case GOSSIP -> gossip(wire.getGossip());
			case GOSSIP_ACK -> new Frame.GossipAck(sequence(wire.getGossipAck().getSequence()));
			case PROBE -> new Frame.Probe(sequence(wire.getProbe().getSequence()), digest(wire.getProbe()));
			case PROBE_ACK ->
				new Frame.ProbeAck(sequence(wire.getProbeAck().getSequence()), digest(wire.getProbeAck()));
			case INDIRECT_PROBE_REQUEST -> indirectProbeRequest(wire.getIndirectProbeRequest());
			case INDIRECT_PROBE_REPLY -> indirectProbeReply(wire.getIndirectProbeReply());
			case RECONCILE_SUMS -> reconcileSums(wire.getReconcileSums());
			case RECONCILE_HASHES -> reconcileHashes(wire.getReconcileHashes());
			case RECONCILE_RECORDS -> reconcileRecords(wire.getReconcileRecords());
			case DISSOLVE -> new Frame.Dissolve(ValueCodec.read(wire.getDissolve().getInto()),
					ValueCodec.read(wire.getDissolve().getContact()));
			case VOTE_REQUEST -> VoteCodec.read(wire.getVoteRequest());
			case VOTE -> VoteCodec.read(wire.getVote());
			case VOTE_RELEASE -> new Frame.VoteRelease();
			case TAKE_OVER -> new Frame.TakeOver();
			case BYE, KIND_NOT_SET -> throw new MalformedFrameException("Unknown kind of frame");
		};
	}

	private static Frame hello(Wire.Hello wire) throws MalformedFrameException {
		return new Frame.Hello(ValueCodec.read(wire.getFrom()), ValueCodec.read(wire.getClusterId()),
				ValueCodec.read(wire.getTarget()));
	}

	private static Frame rejected(Wire.LinkRejected wire) throws MalformedFrameException {
		return new Frame.Rejected(DecodingLimits.constant(Rejection.class, wire.getReason()),
				DecodingLimits.message(wire.getMessage(), "the message"), ValueCodec.read(wire.getSelf()));
	}

	private static Frame gossip(Wire.Gossip wire) throws MalformedFrameException {
		Delta delta = wire.hasDelta() ? DeltaCodec.read(wire.getDelta()) : Delta.EMPTY;
		return new Frame.Gossip(sequence(wire.getSequence()), sequence(wire.getAcknowledged()), delta,
				ValueCodec.read(wire.getSeen()));
	}

	private static Frame indirectProbeRequest(Wire.IndirectProbeRequest wire) throws MalformedFrameException {
		return new Frame.IndirectProbeRequest(wire.getInquiry(), ValueCodec.read(wire.getSubject()));
	}

	private static Frame indirectProbeReply(Wire.IndirectProbeReply wire) throws MalformedFrameException {
		return new Frame.IndirectProbeReply(wire.getInquiry(), ValueCodec.read(wire.getSubject()),
				DecodingLimits.constant(Frame.IndirectProbeOutcome.class, wire.getOutcome()));
	}

	private static Frame reconcileSums(Wire.ReconcileSums wire) throws MalformedFrameException {
		List<Fingerprint> sums = ValueCodec.sums(wire.getSumsList(), DecodingLimits.BUCKETS);
		powerOfTwo(sums.size());
		return new Frame.ReconcileSums(wire.getSession(), sums);
	}

	private static Frame reconcileHashes(Wire.ReconcileHashes wire) throws MalformedFrameException {
		int bucketCount = DecodingLimits.atMost(wire.getBucketCount(), DecodingLimits.BUCKETS, "The number of buckets");
		powerOfTwo(bucketCount);
		DecodingLimits.atMost(wire.getBucketsCount(), bucketCount, "The number of buckets that differ");
		BitSet named = new BitSet(bucketCount);
		for (int bucket : wire.getBucketsList()) {
			DecodingLimits.once(DecodingLimits.atMost(bucket, bucketCount - 1, "A bucket"), named, "A bucket");
		}
		List<Fingerprint> sums = ValueCodec.sums(wire.getSumsList(), DecodingLimits.NODES);
		if (sums.size() != wire.getKeysCount()) {
			throw new MalformedFrameException("The numbers of keys and sums differ");
		}
		List<Frame.NodeHash> hashes = new ArrayList<>(sums.size());
		for (int i = 0; i < sums.size(); i++) {
			hashes.add(new Frame.NodeHash(wire.getKeys(i), sums.get(i)));
		}
		return new Frame.ReconcileHashes(wire.getSession(), bucketCount, List.copyOf(wire.getBucketsList()), hashes);
	}

	private static Frame reconcileRecords(Wire.ReconcileRecords wire) throws MalformedFrameException {
		DecodingLimits.atMost(wire.getWantedCount(), DecodingLimits.NODES, "The number of wanted nodes");
		return new Frame.ReconcileRecords(wire.getSession(), DeltaCodec.read(wire.getDelta()),
				List.copyOf(wire.getWantedList()), wire.getWantsAll());
	}

	private static long sequence(long value) throws MalformedFrameException {
		return DecodingLimits.natural(value, "A sequence number");
	}

	private static void powerOfTwo(int buckets) throws MalformedFrameException {
		if (Integer.bitCount(buckets) != 1) {
			throw new MalformedFrameException("The number of buckets must be a power of two");
		}
	}

	private Digest digest(Wire.Probe wire) throws MalformedFrameException {
		if (wire.hasDigest()) {
			this.lastReceived = ValueCodec.read(wire.getDigest());
		}
		if (this.lastReceived == null) {
			throw new MalformedFrameException("The first probe lacks its digest");
		}
		return this.lastReceived;
	}

}
