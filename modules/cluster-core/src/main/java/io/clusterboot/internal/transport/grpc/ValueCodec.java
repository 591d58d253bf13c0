package io.clusterboot.internal.transport.grpc;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.ClusterId;
import io.clusterboot.GroupSettings;
import io.clusterboot.InvalidAddressException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.VoterSet;
import io.clusterboot.internal.v1.Wire;
import io.clusterboot.settings.FailureDetectorSettings;

/**
 * Encodes and decodes the values that frames and calls have in common. Checks the limits
 * of all received values.
 */
final class ValueCodec {

	private static final int SEEN_WORDS = (Limits.MEMBERS + Long.SIZE - 1) / Long.SIZE;

	private ValueCodec() {
	}

	static Wire.Digest write(Digest digest) {
		return Wire.Digest.newBuilder()
			.setMembers(write(digest.members()))
			.setObservations(write(digest.observations()))
			.setNodeData(write(digest.nodeData()))
			.build();
	}

	static Digest read(Wire.Digest wire) {
		return new Digest(read(wire.getMembers()), read(wire.getObservations()), read(wire.getNodeData()));
	}

	static Wire.SeenSet write(SeenSet seen) {
		Wire.SeenSet.Builder wire = Wire.SeenSet.newBuilder()
			.setFingerprint(write(seen.fingerprint()))
			.setComplete(seen.isComplete());
		for (long word : seen.words()) {
			wire.addWords(word);
		}
		return wire.build();
	}

	static SeenSet read(Wire.SeenSet wire) throws MalformedFrameException {
		long[] words = new long[DecodingLimits.atMost(wire.getWordsCount(), SEEN_WORDS, "The size of the seen set")];
		for (int i = 0; i < words.length; i++) {
			words[i] = wire.getWords(i);
		}
		Fingerprint fingerprint = read(wire.getFingerprint());
		return wire.getComplete() ? SeenSet.complete(fingerprint) : SeenSet.received(fingerprint, words);
	}

	static Wire.GroupState write(GroupState group) {
		Wire.GroupState.Builder wire = Wire.GroupState.newBuilder()
			.setVersion(group.version())
			.setVoters(write(group.voters()))
			.setSettings(write(group.settings()));
		if (group.leader() != null) {
			wire.setLeader(write(group.leader()));
		}
		if (group.formerVoters() != null) {
			wire.setFormerVoters(write(group.formerVoters()));
		}
		return wire.build();
	}

	static GroupState read(Wire.GroupState wire) throws MalformedFrameException {
		return new GroupState(DecodingLimits.natural(wire.getVersion(), "The version of the group"),
				wire.hasLeader() ? read(wire.getLeader()) : null, read(wire.getVoters()),
				wire.hasFormerVoters() ? read(wire.getFormerVoters()) : null, read(wire.getSettings()));
	}

	static Wire.VoterSet write(VoterSet voters) {
		return Wire.VoterSet.newBuilder()
			.setMode(Wire.QuorumMode.valueOf(voters.mode().name()))
			.addAllAddresses(voters.addresses().stream().map(ValueCodec::write).toList())
			.build();
	}

	static VoterSet read(Wire.VoterSet wire) throws MalformedFrameException {
		return new VoterSet(DecodingLimits.constant(QuorumMode.class, wire.getMode()),
				addresses(wire.getAddressesList()));
	}

	static Wire.GroupSettings write(GroupSettings settings) {
		return Wire.GroupSettings.newBuilder()
			.setObservers(settings.observers())
			.setQuorum(Wire.QuorumMode.valueOf(settings.quorum().name()))
			.addAllSeedNodes(settings.seedNodes().stream().map(ValueCodec::write).toList())
			.build();
	}

	static GroupSettings read(Wire.GroupSettings wire) throws MalformedFrameException {
		int observers = DecodingLimits.atMost(wire.getObservers(), FailureDetectorSettings.MAX_OBSERVERS,
				"The number of observers");
		if (observers == 0) {
			throw new MalformedFrameException("The number of observers is missing");
		}
		return new GroupSettings(observers, DecodingLimits.constant(QuorumMode.class, wire.getQuorum()),
				addresses(wire.getSeedNodesList()));
	}

	static List<Long> lanes(List<Fingerprint> sums) {
		List<Long> lanes = new ArrayList<>(2 * sums.size());
		for (Fingerprint sum : sums) {
			lanes.add(sum.high());
			lanes.add(sum.low());
		}
		return lanes;
	}

	static List<Fingerprint> sums(List<Long> lanes, int most) throws MalformedFrameException {
		DecodingLimits.atMost(lanes.size(), 2 * most, "The number of lanes");
		if (lanes.size() % 2 != 0) {
			throw new MalformedFrameException("A sum lacks its second lane");
		}
		List<Fingerprint> sums = new ArrayList<>(lanes.size() / 2);
		for (int i = 0; i < lanes.size(); i += 2) {
			sums.add(new Fingerprint(lanes.get(i), lanes.get(i + 1)));
		}
		return sums;
	}

	private static Wire.Fingerprint write(Fingerprint fingerprint) {
		return Wire.Fingerprint.newBuilder().setHigh(fingerprint.high()).setLow(fingerprint.low()).build();
	}

	private static Fingerprint read(Wire.Fingerprint wire) {
		return new Fingerprint(wire.getHigh(), wire.getLow());
	}

	static Wire.Address write(NodeAddress address) {
		return Wire.Address.newBuilder().setHost(address.host()).setPort(address.port()).build();
	}

	static NodeAddress read(Wire.Address wire) throws MalformedFrameException {
		return address(wire.getHost(), wire.getPort());
	}

	static List<NodeAddress> addresses(List<Wire.Address> wire) throws MalformedFrameException {
		DecodingLimits.atMost(wire.size(), Limits.SEED_NODES, "The number of seed nodes");
		List<NodeAddress> addresses = new ArrayList<>(wire.size());
		for (Wire.Address address : wire) {
			addresses.add(read(address));
		}
		return addresses;
	}

	static Wire.GroupSummary write(GroupSummary summary) {
		return Wire.GroupSummary.newBuilder()
			.setClusterId(write(summary.clusterId()))
			.setPrimary(summary.primary())
			.setEstablished(summary.established())
			.setSize(summary.size())
			.setLowest(write(summary.lowest()))
			.build();
	}

	static GroupSummary read(Wire.GroupSummary wire) throws MalformedFrameException {
		return new GroupSummary(read(wire.getClusterId()), wire.getPrimary(), wire.getEstablished(),
				DecodingLimits.atMost(wire.getSize(), Limits.MEMBERS, "The size of a group"), read(wire.getLowest()));
	}

	static Wire.NodeId write(NodeId id) {
		return Wire.NodeId.newBuilder()
			.setHost(id.address().host())
			.setPort(id.address().port())
			.setIncarnation(id.incarnation())
			.build();
	}

	static NodeId read(Wire.NodeId wire) throws MalformedFrameException {
		return new NodeId(address(wire.getHost(), wire.getPort()),
				DecodingLimits.positive(wire.getIncarnation(), "The incarnation"));
	}

	static Wire.ClusterId write(ClusterId id) {
		return Wire.ClusterId.newBuilder().setHigh(id.high()).setLow(id.low()).build();
	}

	static ClusterId read(Wire.ClusterId wire) {
		return new ClusterId(wire.getHigh(), wire.getLow());
	}

	static Wire.Greeting write(Greeting greeting) {
		return Wire.Greeting.newBuilder()
			.setClusterName(greeting.clusterName())
			.setOldestProtocol(greeting.oldestProtocol())
			.setNewestProtocol(greeting.newestProtocol())
			.setSelf(write(greeting.self()))
			.build();
	}

	static Greeting read(Wire.Greeting wire) throws MalformedFrameException {
		return new Greeting(DecodingLimits.name(wire.getClusterName(), "the cluster's name"),
				DecodingLimits.atMost(wire.getOldestProtocol(), Integer.MAX_VALUE, "The oldest protocol"),
				DecodingLimits.atMost(wire.getNewestProtocol(), Integer.MAX_VALUE, "The newest protocol"),
				read(wire.getSelf()));
	}

	private static NodeAddress address(String host, int port) throws MalformedFrameException {
		if (port == 0) {
			throw new MalformedFrameException("The port is missing");
		}
		try {
			return new NodeAddress(host, port);
		}
		catch (InvalidAddressException ex) {
			throw new MalformedFrameException("Not an address", ex);
		}
	}

}
