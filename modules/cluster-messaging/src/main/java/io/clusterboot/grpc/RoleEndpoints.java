package io.clusterboot.grpc;

import java.util.List;
import java.util.function.Predicate;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.serving.ServingMembers;

/**
 * The gRPC servers of the reachable {@link ServingMembers} with a role, as far as their
 * metadata contains a port.
 *
 * @param role the role, empty for all
 * @param candidates how many reachable members with the role are UP or WEAKLY_UP
 * @param servers the servers to call
 * @param outside why this node is not in a cluster, as text; empty if it is
 */
record RoleEndpoints(String role, int candidates, List<Server> servers, String outside) {

	private static final int MAX_PORT = 65535;

	static RoleEndpoints of(ClusterState state, String role) {
		if (state.members().isEmpty()) {
			String reasons = state.blockedBy().isEmpty() ? "" : " (" + String.join("; ", state.blockedBy()) + ")";
			return new RoleEndpoints(role, 0, List.of(), "this node is not a member of a cluster" + reasons);
		}
		Predicate<Member> wanted = (member) -> member.reachable() && !member.isStandby()
				&& (role.isEmpty() || member.hasRole(role));
		List<Server> servers = ServingMembers.of(state, wanted.and((member) -> port(member) > 0))
			.stream()
			.map((member) -> new Server(member.id(), member.address().withPort(port(member))))
			.toList();
		return new RoleEndpoints(role, ServingMembers.includingWeaklyUp(state, wanted).size(), servers, "");
	}

	/** Returns why no server can be called, as text. */
	String problem(List<String> unresolved) {
		String target = ClusterNameResolverProvider.SCHEME + ":///" + this.role + ": ";
		String wanted = this.role.isEmpty() ? "member" : "member with the role '" + this.role + "'";
		if (!this.outside.isEmpty()) {
			return target + this.outside;
		}
		if (this.candidates == 0) {
			return target + "there is no reachable UP or WEAKLY_UP " + wanted;
		}
		if (this.servers.isEmpty()) {
			return target + "no reachable UP or WEAKLY_UP " + wanted + " (found: " + this.candidates
					+ ") has the port of its gRPC server in its metadata. Set it as '"
					+ ClusterNameResolverProvider.PORT + "' with the property clusterboot.metadata."
					+ ClusterNameResolverProvider.PORT + " or Cluster.putMetadata";
		}
		return target + ((unresolved.size() == this.servers.size()) ? "no host name is known to DNS: " + unresolved
				: "the host name of a new member is being looked up");
	}

	private static int port(Member member) {
		String text = member.metadata().getOrDefault(ClusterNameResolverProvider.PORT, "");
		try {
			int port = Integer.parseInt(text);
			return (port <= MAX_PORT) ? port : 0;
		}
		catch (NumberFormatException ex) {
			// the metadata of another node may contain anything
			return 0;
		}
	}

	/** The gRPC server of a member. */
	record Server(NodeId member, NodeAddress address) {
	}

}
