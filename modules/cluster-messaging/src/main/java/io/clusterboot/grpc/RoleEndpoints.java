package io.clusterboot.grpc;

import java.util.List;
import java.util.Objects;

import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.serving.ServiceDirectory;

/**
 * The gRPC servers that the {@link ServiceDirectory} has for a name.
 *
 * @param name a role or an application, empty for all members
 * @param directory the members
 * @param servers the servers to call
 */
record RoleEndpoints(String name, ServiceDirectory directory, List<Server> servers) {

	private static final String PORT = ClusterNameResolverProvider.PORT;

	static RoleEndpoints of(ServiceDirectory directory, String name) {
		List<Server> servers = (name.isEmpty() ? directory.all() : directory.find(name)).stream()
			.map((member) -> new Server(member.id(), Objects.requireNonNull(directory.serverOf(member))))
			.toList();
		return new RoleEndpoints(name, directory, servers);
	}

	/** Returns the members that the name stands for, callable or not. */
	List<Member> candidates() {
		return this.name.isEmpty() ? this.directory.state().members() : this.directory.named(this.name);
	}

	/** Returns why no server can be called, as text. */
	String problem(List<String> unresolved) {
		String target = ClusterNameResolverProvider.SCHEME + ":///" + this.name + ": ";
		List<Member> candidates = candidates();
		if (!candidates.isEmpty() && candidates.stream().noneMatch((member) -> member.metadata().containsKey(PORT))) {
			String wanted = this.name.isEmpty() ? "member" : "member with the role '" + this.name + "'";
			return target + "no reachable UP or WEAKLY_UP " + wanted + " (found: " + candidates.size()
					+ ") has the port of its gRPC server in its metadata. Set it as '" + PORT
					+ "' with the property clusterboot.metadata." + PORT + " or Cluster.putMetadata";
		}
		if (this.servers.isEmpty()) {
			return target + this.directory.whyNone(this.name, candidates) + ". The services with a gRPC server are "
					+ this.directory.names();
		}
		return target + ((unresolved.size() == this.servers.size()) ? "no host name is known to DNS: " + unresolved
				: "the host name of a new member is being looked up");
	}

	/** The gRPC server of a member. */
	record Server(NodeId member, NodeAddress address) {

		/** Returns what has the host to look up: the member, or else an IP address. */
		NodeId host() {
			return this.address.host().equals(this.member.address().host()) ? this.member
					: new NodeId(this.address, this.member.incarnation());
		}

	}

}
