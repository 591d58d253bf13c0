package io.clusterboot.internal.spring.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.serving.ServingMembers;
import io.clusterboot.internal.ServerKind;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Provides the members of the cluster as {@link ServiceInstance}s. Each role is a
 * service, and the name of the cluster is a service that has all members. The instances
 * are the reachable {@link ServingMembers} that publish the port of their web server.
 */
public record ClusterServiceInstances(Cluster cluster) {

	/** The metadata key for the address of the member. */
	static final String ADDRESS = "clusterboot.address";

	private static final int MAX_PORT = 65535;

	/** Returns the sorted names of all services that have instances. */
	List<String> services() {
		return services(this.cluster.state());
	}

	private static List<String> services(ClusterState state) {
		SortedSet<String> names = new TreeSet<>();
		for (Member member : ServingMembers.includingWeaklyUp(state, ClusterServiceInstances::isCallable)) {
			names.add(state.name());
			names.addAll(member.roles());
		}
		return List.copyOf(names);
	}

	List<ServiceInstance> instances(String service) {
		ClusterState state = this.cluster.state();
		List<ServiceInstance> instances = new ArrayList<>();
		serving(state, service).forEach((member) -> instances.add(instance(service, member)));
		return instances;
	}

	/** Returns a value that changes if and only if the instances of a service change. */
	List<ServingMember> servingMembers() {
		ClusterState state = this.cluster.state();
		return services(state).stream()
			.flatMap((service) -> serving(state, service).stream()
				.map((member) -> new ServingMember(service, member.id(), member.metadata())))
			.toList();
	}

	private static List<Member> serving(ClusterState state, String service) {
		return ServingMembers.of(state,
				(member) -> (member.hasRole(service) || service.equals(state.name())) && isCallable(member));
	}

	private static boolean isCallable(Member member) {
		return member.reachable() && !member.isStandby() && port(member) > 0;
	}

	private static ServiceInstance instance(String service, Member member) {
		Map<String, String> metadata = new TreeMap<>(member.metadata());
		metadata.put(ADDRESS, member.address().toString());
		return new DefaultServiceInstance(member.address().toString(), service, host(member), port(member),
				Boolean.parseBoolean(member.metadata().get(ServerKind.SECURE_KEY)), metadata);
	}

	/**
	 * Spring Cloud puts the host into URIs as it is, so an IPv6 address needs its
	 * brackets.
	 */
	private static String host(Member member) {
		String host = member.address().host();
		return host.contains(":") ? "[" + host + "]" : host;
	}

	private static int port(Member member) {
		try {
			int port = Integer.parseInt(member.metadata().getOrDefault(ServerKind.HTTP.portKey(), ""));
			return (port <= MAX_PORT) ? port : 0;
		}
		catch (NumberFormatException ex) {
			// The metadata of another node may contain any value.
			return 0;
		}
	}

	record ServingMember(String service, NodeId id, Map<String, String> metadata) {
	}

}
