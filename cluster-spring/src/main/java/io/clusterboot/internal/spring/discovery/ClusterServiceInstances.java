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
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.spring.ports.PortPublisher;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Provides the members of the cluster as {@link ServiceInstance}s. Each role is a
 * service, and the name of the cluster is a service that has all members. The instances
 * are the reachable UP members that publish the port of their web server.
 */
public final class ClusterServiceInstances {

	/** The metadata key for the address of the member. */
	static final String ADDRESS = "clusterboot.address";

	private static final int MAX_PORT = 65535;

	private final Cluster cluster;

	public ClusterServiceInstances(Cluster cluster) {
		this.cluster = cluster;
	}

	/** Returns the sorted names of all services that have instances. */
	List<String> services() {
		ClusterState state = this.cluster.state();
		SortedSet<String> names = new TreeSet<>();
		for (Member member : state.members()) {
			if (isServing(member)) {
				names.add(state.name());
				names.addAll(member.roles());
			}
		}
		return List.copyOf(names);
	}

	List<ServiceInstance> instances(String service) {
		ClusterState state = this.cluster.state();
		List<ServiceInstance> instances = new ArrayList<>();
		for (Member member : state.members()) {
			if (isServing(member) && (member.hasRole(service) || service.equals(state.name()))) {
				instances.add(instance(service, member));
			}
		}
		return instances;
	}

	/** Returns a value that changes if and only if the instances of a service change. */
	List<ServingMember> servingMembers() {
		return this.cluster.state()
			.members()
			.stream()
			.filter(ClusterServiceInstances::isServing)
			.map((member) -> new ServingMember(member.id(), member.roles(), member.metadata()))
			.toList();
	}

	private static boolean isServing(Member member) {
		return member.status() == MemberStatus.UP && member.reachable() && port(member) > 0;
	}

	private static ServiceInstance instance(String service, Member member) {
		Map<String, String> metadata = new TreeMap<>(member.metadata());
		metadata.put(ADDRESS, member.address().toString());
		return new DefaultServiceInstance(member.address().toString(), service, member.address().host(), port(member),
				Boolean.parseBoolean(member.metadata().get(PortPublisher.HTTP_SECURE)), metadata);
	}

	private static int port(Member member) {
		try {
			int port = Integer.parseInt(member.metadata().getOrDefault(PortPublisher.HTTP_PORT, ""));
			return (port <= MAX_PORT) ? port : 0;
		}
		catch (NumberFormatException ex) {
			// The metadata of another node may contain any value.
			return 0;
		}
	}

	record ServingMember(NodeId id, SortedSet<String> roles, Map<String, String> metadata) {
	}

}
