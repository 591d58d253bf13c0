package io.clusterboot.internal.state;

import com.dynatrace.hash4j.hashing.HashStream128;
import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hasher128;
import com.dynatrace.hash4j.hashing.Hashing;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;

/**
 * Computes the hashes of records (MurmurHash3, 128 bits). They are equal on all nodes,
 * versions and platforms.
 */
public final class Hashes {

	private static final Hasher128 HASHER = Hashing.murmur3_128();

	private Hashes() {
	}

	static Fingerprint member(NodeId id, MemberStatus status, int upNumber) {
		return value(node(id).putInt(status.ordinal()).putInt(upNumber));
	}

	static Fingerprint row(ObservationRow row) {
		return value(node(row.observer()).putLong(row.version()).putByte((byte) 'o'));
	}

	static Fingerprint data(NodeData data) {
		return value(node(data.id()).putLong(data.version()).putByte((byte) 'd'));
	}

	static Fingerprint group(GroupState group) {
		HashStream128 stream = HASHER.hashStream().putLong(group.version());
		if (group.leader() != null) {
			put(stream, group.leader().address()).putLong(group.leader().incarnation());
		}
		put(stream, group.voters());
		if (group.formerVoters() != null) {
			put(stream, group.formerVoters());
		}
		stream.putInt(group.settings().observers()).putInt(group.settings().quorum().ordinal());
		group.settings().seedNodes().forEach((address) -> put(stream, address));
		return value(stream);
	}

	private static void put(HashStream128 stream, VoterSet voters) {
		stream.putInt(voters.mode().ordinal()).putInt(voters.addresses().size());
		voters.addresses().forEach((address) -> put(stream, address));
	}

	private static HashStream128 put(HashStream128 stream, NodeAddress address) {
		return stream.putString(address.host()).putInt(address.port());
	}

	static Fingerprint removals(long removals) {
		return value(HASHER.hashStream().putLong(removals));
	}

	/**
	 * Returns a 64-bit hash that identifies a node in a reconciliation.
	 * @param id the node
	 * @return the key, uniformly distributed
	 */
	public static long key(NodeId id) {
		return ring(id, -1);
	}

	static long ring(NodeId id, int ring) {
		return node(id).putInt(ring).get().getAsLong();
	}

	private static HashStream128 node(NodeId id) {
		return HASHER.hashStream().putString(id.address().host()).putInt(id.address().port()).putLong(id.incarnation());
	}

	private static Fingerprint value(HashStream128 stream) {
		HashValue128 value = stream.get();
		return new Fingerprint(value.getMostSignificantBits(), value.getLeastSignificantBits());
	}

}
