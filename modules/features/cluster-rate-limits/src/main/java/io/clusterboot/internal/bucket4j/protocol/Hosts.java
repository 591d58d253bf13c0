package io.clusterboot.internal.bucket4j.protocol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The members that keep the buckets of one application, as one node sees them. For each
 * key, they rank by the hash of key and member (rendezvous hashing). So all nodes derive
 * the same owner, and a member that comes or goes moves only its own share.
 *
 * @param all the hosts, also those that are not available
 */
record Hosts(List<Host> all) {

	/** The metadata of a host: the hash of the application's name. */
	static final String FLAG = "clusterboot.buckets";

	/** Precedes the hash on a host that leaves. */
	static final String LEAVING = "-";

	private static final Hasher64 HASHER = Hashing.komihash5_0();

	static String flagOf(String application) {
		return Long.toHexString(HASHER.hashCharsToLong(application));
	}

	static Hosts of(ClusterState state, String flag, Set<NodeId> silent, boolean leaving) {
		List<Host> hosts = new ArrayList<>();
		for (Member member : state.members()) {
			boolean self = member.id().equals(state.self());
			String value = self ? (leaving ? LEAVING : "") + flag : member.metadata().get(FLAG);
			if (flag.equals(value) || (LEAVING + flag).equals(value)) {
				MemberStatus status = member.status();
				hosts.add(new Host(member.id(), HASHER.hashCharsToLong(member.id().toString()),
						flag.equals(value) && (status == MemberStatus.UP || status == MemberStatus.WEAKLY_UP),
						self || (member.reachable() && status != MemberStatus.DOWN && !silent.contains(member.id()))));
			}
		}
		return new Hosts(hosts);
	}

	/** Returns the first available host that owns buckets. */
	@Nullable NodeId ownerOf(String key) {
		return first(key, (host) -> host.owns() && host.available());
	}

	/** Returns whether the owner would be another host if all were available. */
	boolean hasSubstitute(String key) {
		NodeId regular = first(key, Host::owns);
		return regular != null && !isAvailable(regular);
	}

	private @Nullable NodeId first(String key, Predicate<Host> suitable) {
		long hash = HASHER.hashCharsToLong(key);
		Host first = null;
		for (Host host : this.all) {
			if (suitable.test(host) && (first == null || host.score(hash) < first.score(hash))) {
				first = host;
			}
		}
		return (first != null) ? first.id() : null;
	}

	/** Returns the first available hosts, which include the recent owners. */
	List<NodeId> rank(String key, int count) {
		long hash = HASHER.hashCharsToLong(key);
		return this.all.stream()
			.filter(Host::available)
			.sorted(Comparator.comparingLong((host) -> host.score(hash)))
			.limit(count)
			.map(Host::id)
			.toList();
	}

	boolean owns(NodeId id) {
		return this.all.stream().anyMatch((host) -> host.owns() && host.id().equals(id));
	}

	boolean isAvailable(NodeId id) {
		for (Host host : this.all) {
			if (host.id().equals(id)) {
				return host.available();
			}
		}
		return false;
	}

	/**
	 * A member with the flag.
	 *
	 * @param owns false while it joins or leaves
	 * @param available whether it is reachable and answers in time
	 */
	record Host(NodeId id, long seed, boolean owns, boolean available) {

		long score(long keyHash) {
			return HASHER.hashLongLongToLong(keyHash, this.seed);
		}

	}

}
