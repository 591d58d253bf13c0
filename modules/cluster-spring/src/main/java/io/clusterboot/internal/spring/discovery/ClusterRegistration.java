package io.clusterboot.internal.spring.discovery;

import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.serving.ServiceDirectory;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.serviceregistry.Registration;

/**
 * The instance of this node, under the name of its application. It has its port as soon
 * as the web server has started, and does not depend on the join.
 */
public final class ClusterRegistration implements Registration {

	private final Cluster cluster;

	private final String application;

	private final Supplier<Map<String, String>> servers;

	/**
	 * Creates the registration.
	 * @param application the name of the application; empty if it has none
	 * @param servers the metadata that this node has published about its servers
	 */
	public ClusterRegistration(Cluster cluster, String application, Supplier<Map<String, String>> servers) {
		this.cluster = cluster;
		this.application = application;
		this.servers = servers;
	}

	private ServiceInstance instance() {
		ClusterState state = this.cluster.state();
		Map<String, String> metadata = new TreeMap<>();
		ClusterRuntime.of(this.cluster).ifPresent((node) -> metadata.putAll(node.initialMetadata()));
		metadata.putAll(this.servers.get());
		state.selfMember().ifPresent((self) -> metadata.putAll(self.metadata()));
		return ClusterServiceInstances.instance(getServiceId(), Member.builder(state.self()).metadata(metadata).build(),
				state.self().address());
	}

	@Override
	public String getInstanceId() {
		return this.cluster.self().address().toString();
	}

	@Override
	public String getServiceId() {
		return ServiceDirectory.asHost(this.application.isBlank() ? this.cluster.state().name() : this.application);
	}

	@Override
	public String getHost() {
		return instance().getHost();
	}

	@Override
	public int getPort() {
		return instance().getPort();
	}

	@Override
	public boolean isSecure() {
		return instance().isSecure();
	}

	@Override
	public URI getUri() {
		return instance().getUri();
	}

	/** Returns an immutable map, as a change of it would reach no other member. */
	@Override
	public Map<String, String> getMetadata() {
		return Map.copyOf(Objects.requireNonNull(instance().getMetadata()));
	}

}
