package io.clusterboot.internal.transport.grpc;

import java.io.ByteArrayOutputStream;
import java.util.List;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.v1.Wire;

/**
 * Generates messages that are valid protobuf and mostly plausible, and damages some of
 * them.
 */
final class MessageGenerator {

	private static final List<String> TEXTS = List.of("web", "", "1.0", "x".repeat(64), "\u20ac".repeat(22), "a\nb",
			"x".repeat(256));

	private final FuzzedChoices choices;

	private final List<NodeId> nodes;

	private final ClusterId clusterId;

	/**
	 * Creates a generator.
	 * @param choices the source of all decisions
	 * @param nodes the senders of the messages; the first one is the receiver
	 * @param clusterId the cluster
	 */
	MessageGenerator(FuzzedChoices choices, List<NodeId> nodes, ClusterId clusterId) {
		this.choices = choices;
		this.nodes = nodes;
		this.clusterId = clusterId;
	}

	Wire.Frame frame() {
		Wire.Frame.Builder frame = Wire.Frame.newBuilder();
		switch (this.choices.below(17)) {
			case 0 -> frame.setHello(hello());
			case 1 -> frame.setAccepted(Wire.Accepted.newBuilder().setSelf(node()));
			case 2 -> frame.setRejected(Wire.LinkRejected.newBuilder()
				.setReasonValue(this.choices.below(15))
				.setMessage(text())
				.setSelf(node()));
			case 3 -> frame.setBye(Wire.Bye.newBuilder().setReason(text()));
			case 4 -> frame.setGossip(Wire.Gossip.newBuilder()
				.setSequence(this.choices.number())
				.setAcknowledged(this.choices.number())
				.setDelta(delta())
				.setSeen(seen()));
			case 5 -> frame.setGossipAck(Wire.GossipAck.newBuilder().setSequence(this.choices.number()));
			case 6 -> frame.setProbe(probe());
			case 7 -> frame.setProbeAck(probe());
			case 8 -> frame.setIndirectProbeRequest(
					Wire.IndirectProbeRequest.newBuilder().setInquiry(this.choices.number()).setSubject(node()));
			case 9 -> frame.setIndirectProbeReply(Wire.IndirectProbeReply.newBuilder()
				.setInquiry(this.choices.number())
				.setSubject(node())
				.setOutcomeValue(this.choices.below(5)));
			case 10 -> frame.setReconcileSums(sums());
			case 11 -> frame.setReconcileHashes(hashes());
			case 12 -> frame.setReconcileRecords(Wire.ReconcileRecords.newBuilder()
				.setSession(this.choices.number())
				.setDelta(delta())
				.setWantsAll(this.choices.rarely(2))
				.addAllWanted(List.of(this.choices.number())));
			case 13 -> frame.setVoteRequest(Wire.VoteRequest.newBuilder().setSentAt(this.choices.number()));
			case 14 -> frame
				.setVote(Wire.Vote.newBuilder().setSentAt(this.choices.number()).setGranted(this.choices.rarely(2)));
			case 15 -> frame.setVoteRelease(Wire.VoteRelease.getDefaultInstance());
			default -> frame.setDissolve(Wire.Dissolve.newBuilder()
				.setInto(Wire.ClusterId.newBuilder().setHigh(this.choices.number()))
				.setContact(Wire.Address.newBuilder().setHost("127.0.0.1").setPort(this.choices.next())));
		}
		return frame.build();
	}

	Wire.Hello hello() {
		Wire.Hello.Builder hello = Wire.Hello.newBuilder()
			.setFrom(greeting())
			.setClusterId(ValueCodec.write(this.clusterId))
			.setTarget(ValueCodec.write(this.nodes.get(0)));
		if (this.choices.rarely(8)) {
			hello.setTarget(node());
		}
		return hello.build();
	}

	Wire.Request request() {
		Wire.Request.Builder request = Wire.Request.newBuilder().setFrom(greeting());
		switch (this.choices.below(3)) {
			case 0 -> request.setJoin(join());
			case 1 -> request.setQuery(Wire.Query.getDefaultInstance());
			default -> request.setQuery(Wire.Query.newBuilder().setSummary(summary()));
		}
		return request.build();
	}

	Wire.Response response() {
		Wire.Response.Builder response = Wire.Response.newBuilder();
		switch (this.choices.below(4)) {
			case 0 -> response.setClustered(Wire.Clustered.newBuilder()
				.setSummary(summary())
				.setSelf(node())
				.setKnowsRequester(this.choices.rarely(2)));
			case 1 -> response.setStarting(Wire.Starting.newBuilder().setSelf(node()));
			case 2 -> response
				.setWelcome(Wire.Welcome.newBuilder().setClusterId(ValueCodec.write(this.clusterId)).setState(delta()));
			default -> response.setRejected(Wire.Rejected.newBuilder()
				.setReasonValue(this.choices.below(15))
				.setMessage(text())
				.setHighestIncarnation(this.choices.number()));
		}
		return response.build();
	}

	/** The bytes of a message, some of which may be damaged. */
	byte[] bytes(byte[] message) {
		if (!this.choices.rarely(4) || message.length == 0) {
			return message;
		}
		byte[] damaged = message.clone();
		int place = ((this.choices.next() << 8) | this.choices.next()) % damaged.length;
		switch (this.choices.below(3)) {
			case 0 -> damaged[place] = (byte) this.choices.next();
			case 1 -> damaged = java.util.Arrays.copyOf(damaged, place);
			default -> {
				ByteArrayOutputStream longer = new ByteArrayOutputStream();
				longer.write(damaged, 0, place);
				longer.writeBytes(this.choices.some());
				longer.write(damaged, place, damaged.length - place);
				damaged = longer.toByteArray();
			}
		}
		return damaged;
	}

	private Wire.Greeting greeting() {
		return Wire.Greeting.newBuilder()
			.setClusterName(this.choices.rarely(16) ? text() : "test")
			.setOldestProtocol(this.choices.rarely(16) ? (int) this.choices.number() : 1)
			.setNewestProtocol(this.choices.rarely(16) ? (int) this.choices.number() : 1)
			.setSelf(node())
			.build();
	}

	private Wire.GroupSummary summary() {
		return Wire.GroupSummary.newBuilder()
			.setClusterId(this.choices.rarely(2) ? ValueCodec.write(this.clusterId)
					: Wire.ClusterId.newBuilder().setHigh(this.choices.number()).build())
			.setPrimary(this.choices.rarely(2))
			.setEstablished(this.choices.rarely(2))
			.setSize(this.choices.rarely(4) ? (int) this.choices.number() : this.choices.below(9))
			.setLowest(node())
			.build();
	}

	private Wire.GroupSettings settings() {
		return Wire.GroupSettings.newBuilder()
			.setObservers(this.choices.rarely(8) ? (int) this.choices.number() : 1 + this.choices.below(10))
			.setQuorumValue(this.choices.below(5))
			.addAllSeedNodes(addresses())
			.build();
	}

	private Wire.VoterSet voters() {
		return Wire.VoterSet.newBuilder().setModeValue(1 + this.choices.below(3)).addAllAddresses(addresses()).build();
	}

	private List<Wire.Address> addresses() {
		return this.nodes.subList(0, this.choices.below(this.nodes.size() + 1))
			.stream()
			.map((id) -> ValueCodec.write(id.address()))
			.toList();
	}

	private Wire.GroupState group() {
		Wire.GroupState.Builder group = Wire.GroupState.newBuilder()
			.setVersion(this.choices.number())
			.setVoters(voters())
			.setSettings(settings());
		if (this.choices.rarely(2)) {
			group.setLeader(node());
		}
		if (this.choices.rarely(4)) {
			group.setFormerVoters(voters());
		}
		return group.build();
	}

	private Wire.Join join() {
		Wire.Join.Builder join = Wire.Join.newBuilder()
			.setAppVersion(text())
			.putMetadata(text(), text())
			.setClusterId(ValueCodec.write(this.clusterId))
			.setContact(this.choices.rarely(16) ? node() : ValueCodec.write(this.nodes.get(0)))
			.setWanted(settings());
		for (int i = this.choices.below(3); i > 0; i--) {
			join.addRoles(text());
		}
		return join.build();
	}

	private Wire.NodeId node() {
		Wire.NodeId node = ValueCodec.write(this.choices.of(this.nodes));
		if (this.choices.rarely(8)) {
			return node.toBuilder().setIncarnation(this.choices.number()).build();
		}
		return this.choices.rarely(16) ? node.toBuilder().setPort((int) this.choices.number()).build() : node;
	}

	private Wire.Delta delta() {
		Wire.Delta.Builder delta = Wire.Delta.newBuilder().setRemovals(this.choices.number());
		int count = this.choices.below(5);
		for (int i = 0; i < count; i++) {
			delta.addNodes(node());
		}
		for (int place = 0; place < count; place++) {
			int what = this.choices.next();
			if ((what & 1) != 0) {
				delta.addMembers(Wire.MemberRecord.newBuilder()
					.setNode(place)
					.setStatusValue(1 + this.choices.below(7))
					.setUpNumber((int) this.choices.number())
					.setAppVersion(text()));
			}
			if ((what & 2) != 0) {
				delta.addTombstones(place);
			}
			if ((what & 4) != 0) {
				delta.addRows(Wire.ObservationRow.newBuilder()
					.setObserver(place)
					.setVersion(this.choices.number())
					.addSubjects(Wire.Observation.newBuilder()
						.setSubject(this.choices.below(6))
						.setEvidenceValue(1 + this.choices.below(4))));
			}
			if ((what & 8) != 0) {
				delta.addData(Wire.NodeData.newBuilder()
					.setNode(place)
					.setVersion(this.choices.number())
					.putMetadata(text(), text()));
			}
		}
		if (this.choices.rarely(2)) {
			delta.setGroup(group());
		}
		return delta.build();
	}

	private Wire.SeenSet seen() {
		Wire.SeenSet.Builder seen = Wire.SeenSet.newBuilder()
			.setFingerprint(fingerprint())
			.setComplete(this.choices.rarely(4));
		for (int i = this.choices.below(4); i > 0; i--) {
			seen.addWords(this.choices.number());
		}
		return seen.build();
	}

	private Wire.Probe probe() {
		Wire.Probe.Builder probe = Wire.Probe.newBuilder().setSequence(this.choices.number());
		if (!this.choices.rarely(4)) {
			probe.setDigest(Wire.Digest.newBuilder()
				.setMembers(fingerprint())
				.setObservations(fingerprint())
				.setNodeData(fingerprint()));
		}
		return probe.build();
	}

	private Wire.ReconcileSums sums() {
		Wire.ReconcileSums.Builder sums = Wire.ReconcileSums.newBuilder().setSession(this.choices.number());
		int lanes = this.choices.rarely(8) ? this.choices.next() : 2 << this.choices.below(4);
		for (int i = 0; i < lanes; i++) {
			sums.addSums(this.choices.number());
		}
		return sums.build();
	}

	private Wire.ReconcileHashes hashes() {
		Wire.ReconcileHashes.Builder hashes = Wire.ReconcileHashes.newBuilder()
			.setSession(this.choices.number())
			.setBucketCount(this.choices.rarely(8) ? (int) this.choices.number() : 1 << this.choices.below(4));
		for (int i = this.choices.below(4); i > 0; i--) {
			hashes.addBuckets(this.choices.below(8)).addKeys(this.choices.number()).addSums(this.choices.number());
			hashes.addSums(this.choices.number());
		}
		return hashes.build();
	}

	private Wire.Fingerprint fingerprint() {
		return Wire.Fingerprint.newBuilder().setHigh(this.choices.number()).setLow(this.choices.number()).build();
	}

	private String text() {
		return this.choices.of(TEXTS);
	}

}
