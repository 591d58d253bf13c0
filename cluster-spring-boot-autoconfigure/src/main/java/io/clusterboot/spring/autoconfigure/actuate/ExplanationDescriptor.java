package io.clusterboot.spring.autoconfigure.actuate;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.clusterboot.ClusterState;
import io.clusterboot.ForeignCluster;
import io.clusterboot.HistoryEntry;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;
import io.clusterboot.Voter;
import io.clusterboot.internal.health.HarmlessTexts;
import io.clusterboot.internal.health.UncallableMember;
import io.clusterboot.internal.history.HistoryEntryType;
import io.clusterboot.internal.logging.EvidenceText;
import io.clusterboot.internal.publishing.KeyWait;
import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.internal.transport.HostLookup;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.util.StringUtils;

/**
 * Explains why a node is or is not a member, for serialization to JSON.
 *
 * @param address the address of the node
 * @param member whether it is a member
 * @param answer the explanation as text
 * @param harmlessAnswer the explanation for a reader that may not see values
 * @param history the entries about the node, the oldest first
 */
record ExplanationDescriptor(@Harmless String address, boolean member, String answer, @JsonIgnore String harmlessAnswer,
		List<HistoryDescriptor.Entry> history) implements OperationResponseBody {

	static ExplanationDescriptor of(NodeAddress asked, ClusterState state, List<HistoryEntry> all,
			List<UncallableMember> uncallable) {
		List<String> hosts = ipAddresses(asked.host());
		NodeAddress address = knownAs(asked, hosts, state, all);
		String alias = address.equals(asked) ? "" : "The cluster knows " + asked + " as " + address + ". ";
		List<HistoryEntry> history = all.stream()
			.filter((entry) -> entry.concerns(address) || hosts.contains(entry.node()))
			.toList();
		ClusterState harmlessState = state.toBuilder()
			.blockedBy(HarmlessTexts.blockedBy(state.clusterId() != null, state.blockedBy(), HiddenValues.HIDDEN))
			.build();
		return new ExplanationDescriptor(asked.toString(), state.member(address).isPresent(),
				alias + answer(address, state, history, uncallable, HistoryEntry::message),
				alias + answer(address, harmlessState, history, uncallable,
						(entry) -> HistoryDescriptor.harmlessMessage(entry.type(), entry.message())),
				HistoryDescriptor.of(history).entries());
	}

	/**
	 * Returns the address under which the cluster knows a node, such as
	 * {@code 127.0.0.1:7946} for {@code localhost:7946}. Names of other machines are not
	 * looked up, because each member would cost a query of DNS.
	 * @param hosts the IP addresses of the host that was asked for
	 */
	private static NodeAddress knownAs(NodeAddress asked, List<String> hosts, ClusterState state,
			List<HistoryEntry> history) {
		Stream<String> present = Stream.concat(state.members().stream().map(Member::id), Stream.of(state.self()))
			.map((id) -> id.address().toString());
		List<String> known = Stream.concat(present, history.stream().map(HistoryEntry::node)).toList();
		Stream<String> loopbackNames = Stream.of("localhost", "::1")
			.filter((name) -> !Collections.disjoint(ipAddresses(name), hosts));
		return Stream.of(Stream.of(asked.host()), hosts.stream(), loopbackNames)
			.flatMap(Function.identity())
			.map((host) -> new NodeAddress(host, asked.port()))
			.filter((address) -> known.contains(address.toString()))
			.min(Comparator.comparing((address) -> state.member(address).isEmpty()))
			.orElse(asked);
	}

	private static String answer(NodeAddress address, ClusterState state, List<HistoryEntry> history,
			List<UncallableMember> uncallable, Function<HistoryEntry, String> message) {
		return state.member(address)
			.map((present) -> describe(present, state))
			.orElseGet(() -> absence(address, state, history, message)) + calls(address, state, uncallable)
				+ votes(address, state);
	}

	/** The leader concerns this node too, as its jobs and locks depend on it. */
	private static String calls(NodeAddress address, ClusterState state, List<UncallableMember> uncallable) {
		boolean self = address.equals(state.self().address());
		return uncallable.stream()
			.filter((report) -> report.member().address().equals(address)
					|| (self && report.member().equals(state.leader())))
			.map((report) -> ". " + report.describe())
			.collect(Collectors.joining());
	}

	private static String votes(NodeAddress address, ClusterState state) {
		boolean expired = state.expiredVoters().stream().anyMatch((voter) -> voter.address().equals(address));
		return (expired ? ". It is a seed node whose vote has expired" : "")
				+ ((state.group().witness() == Voter.State.VOTES_ELSEWHERE && !state.isPrimary()) ? ". The group of "
						+ state.self().address() + " has no leader: " + String.join("; ", state.blockedBy()) : "")
				+ (state.keysWait() ? ". " + KeyWait.describe(state) : "");
	}

	private static String describe(Member member, ClusterState state) {
		String status = member.address() + " is a member, with status " + member.status();
		for (Unreachability report : state.unreachable()) {
			if (report.member().equals(member.id())) {
				return status + ". It is unreachable: " + EvidenceText.of(report.evidence().name(),
						report.observedBy().stream().map(NodeId::address).toList());
			}
		}
		if (member.status() == MemberStatus.UP) {
			return status;
		}
		if (!state.isPrimary()) {
			return status + ". Its group is not the primary one, so there is no leader to change this status";
		}
		if (!state.agreed()) {
			return status + ". The members do not agree yet: " + String.join("; ", state.blockedBy());
		}
		return (member.upNumber() == 0)
				? status + ". It becomes UP when clusterboot.min-members and min-members-by-role are reached" : status;
	}

	private static String absence(NodeAddress address, ClusterState state, List<HistoryEntry> history,
			Function<HistoryEntry, String> message) {
		boolean self = address.equals(state.self().address());
		if (state.clusterId() == null && !self) {
			return state.self().address() + " is in no cluster itself. Ask a member about " + address;
		}
		String start = address + " is not a member. ";
		if (self && !state.blockedBy().isEmpty()) {
			return start + StringUtils.capitalize(String.join("; ", state.blockedBy()));
		}
		for (ForeignCluster other : state.foreignClusters()) {
			if (other.contact().equals(address)) {
				return start + "It is in another cluster of the same name, with id " + other.clusterId();
			}
		}
		if (history.isEmpty()) {
			return start
					+ "The history contains no request from it. Check that it is running. Then check its seed nodes or contact points, "
					+ "and the network. The node itself knows why it cannot join: ask it, or read its log";
		}
		return start + lastCauses(history).stream().map(message).collect(Collectors.joining(". "));
	}

	/** The last entry, and the entries that led to it if it is part of a removal. */
	private static List<HistoryEntry> lastCauses(List<HistoryEntry> history) {
		int first = history.size();
		while (first > 0 && explainsRemoval(history.get(first - 1))) {
			first--;
			if (HistoryEntryType.COMMAND.externalName().equals(history.get(first).type())) {
				// Earlier commands were for something else, such as a job.
				break;
			}
		}
		return history.subList(Math.min(first, history.size() - 1), history.size());
	}

	private static boolean explainsRemoval(HistoryEntry entry) {
		return HistoryEntryType.of(entry).filter(HistoryEntryType::explainsRemoval).isPresent();
	}

	/** If TLS fails, the history contains only the IP address of a node. */
	private static List<String> ipAddresses(String host) {
		try {
			return HostLookup.find(host).stream().map(InetAddress::getHostAddress).toList();
		}
		catch (UnknownHostException ex) {
			// The DNS name of a deleted pod no longer resolves.
			return List.of();
		}
	}

}
