package io.clusterboot.internal.spring.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.serving.ServiceDirectory;
import io.clusterboot.internal.serving.ServiceNames;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Provides the web servers in the {@link ServiceDirectory} as {@link ServiceInstance}s.
 * The name of the cluster finds all of them, unless it is also the name of a role or an
 * application with a web server.
 */
public final class ClusterServiceInstances {

	/** The metadata key for the address of the member. */
	private static final String ADDRESS = "clusterboot.address";

	/** The metadata key from which Spring Boot Admin takes the host of the actuator. */
	private static final String MANAGEMENT_ADDRESS = "management.address";

	private static final String LABEL = "\\p{Alnum}([\\p{Alnum}-]*\\p{Alnum})?";

	/**
	 * As {@link java.net.URI} reads it: the last of several labels begins with a letter.
	 */
	private static final Pattern HOST_NAME = Pattern.compile("((" + LABEL + "\\.)+(?=\\p{Alpha}))?" + LABEL);

	private final Cluster cluster;

	private final Notices notices;

	private final ServiceNames names = new ServiceNames(ServerKind.HTTP);

	public ClusterServiceInstances(Cluster cluster) {
		this.cluster = cluster;
		this.notices = NodeServices.of(cluster).notices();
	}

	Cluster cluster() {
		return this.cluster;
	}

	/** Returns whether a lookup that has found nothing should be repeated shortly. */
	boolean isAwaitingJoin() {
		return NodeServices.isAwaitingJoin(this.cluster);
	}

	/** Returns the sorted names of all services that have instances. */
	List<String> services() {
		return services(directory());
	}

	private List<String> services(ServiceDirectory directory) {
		return directory.names().stream().filter(this::isHostName).toList();
	}

	/** A gateway makes a URI of each name, and has no routes at all if that fails. */
	private boolean isHostName(String name) {
		if (HOST_NAME.matcher(name).matches()) {
			return true;
		}
		this.notices.warnOnce("membership.service-name", name, "The list of services leaves out '" + name
				+ "', because it cannot be the host of a URI. Give its members a role of ASCII letters, digits and hyphens");
		return false;
	}

	List<ServiceInstance> instances(String service) {
		ServiceDirectory directory = directory();
		List<ServiceInstance> instances = new ArrayList<>();
		for (Member member : find(service, directory)) {
			warnIfOnlyLocal(member, directory.serverOf(member));
			instances.add(instance(service, member, directory.state().self().address()));
		}
		return instances;
	}

	/** Logs, once for each name, that a lookup has found nothing. */
	void onNotFound(String service) {
		ServiceDirectory directory = directory();
		if (!find(service, directory).isEmpty()) {
			// an instance has appeared since the lookup
			return;
		}
		List<Member> candidates = this.names.meansCluster(service, directory.state()) ? directory.state().members()
				: directory.named(service);
		boolean early = ClusterRuntime.of(this.cluster).filter((node) -> !node.isJoining()).isPresent();
		String reason = early
				? "this node begins to join only when its beans and its web server have started. "
						+ "Call the service later, as from an ApplicationRunner"
				: directory.whyNone(service, candidates) + ". The services with instances are " + services(directory);
		this.notices.warnOnce("membership.service-not-found", service,
				"Discovery has found no instance of '" + service + "': " + reason);
	}

	boolean listsThisNode() {
		ServiceDirectory directory = directory();
		return directory.state().selfMember().filter(directory.callable()::contains).isPresent();
	}

	/** Returns a value that changes whenever the instances of a service change. */
	List<ServingMember> servingMembers() {
		ServiceDirectory directory = directory();
		directory.takenByRoles().forEach(this::warnOfTakenName);
		return directory.callable()
			.stream()
			.map((member) -> new ServingMember(member.id(), member.status(), member.metadata()))
			.toList();
	}

	private ServiceDirectory directory() {
		return this.names.in(this.cluster.state());
	}

	private List<Member> find(String service, ServiceDirectory directory) {
		return this.names.meansCluster(service, directory.state()) ? directory.all() : directory.find(service);
	}

	private void warnOfTakenName(String name) {
		this.notices.warnOnce("membership.service-name", name, "Discovery does not find the application '" + name
				+ "', because another application has a role of that name. Give the members of '" + name + "' a role");
	}

	private void warnIfOnlyLocal(Member member, @Nullable NodeAddress called) {
		String listening = member.metadata().get(ServerKind.HTTP.hostKey());
		if (listening != null && called != null && !called.host().equalsIgnoreCase(listening)) {
			this.notices.warnOnce("membership.server-on-loopback", member.address().toString(),
					"The web server of " + member.address() + " listens only on " + listening
							+ ", so this member calls it at " + called + ". Remove its server.address. "
							+ "If a proxy forwards these calls, set its clusterboot.metadata.http-port instead");
		}
	}

	/** Describes the web server of a member. Without one, the port is 0. */
	static ServiceInstance instance(String service, Member member, NodeAddress caller) {
		NodeAddress server = ServerKind.HTTP.of(member, caller);
		server = (server != null) ? server : member.address().withPort(0);
		Map<String, String> metadata = new TreeMap<>(member.metadata());
		metadata.put(ADDRESS, member.address().toString());
		NodeAddress management = ServerKind.MANAGEMENT.of(member, caller);
		if (management != null && !management.host().equals(server.host())) {
			metadata.putIfAbsent(MANAGEMENT_ADDRESS, host(management));
		}
		return new DefaultServiceInstance(member.address().toString(), service, host(server), server.port(),
				Boolean.parseBoolean(member.metadata().get(ServerKind.SECURE_KEY)), metadata);
	}

	/**
	 * Spring Cloud puts the host into URIs as it is, so an IPv6 address needs its
	 * brackets.
	 */
	private static String host(NodeAddress server) {
		return server.host().contains(":") ? "[" + server.host() + "]" : server.host();
	}

	record ServingMember(NodeId id, MemberStatus status, Map<String, String> metadata) {
	}

}
