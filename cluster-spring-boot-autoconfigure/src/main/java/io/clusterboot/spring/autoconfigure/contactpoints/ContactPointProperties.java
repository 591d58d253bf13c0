package io.clusterboot.spring.autoconfigure.contactpoints;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for nodes through which this node joins, and
 * whose addresses change.
 *
 * @param enabled Whether the node looks for other nodes in the database, DNS or
 * Kubernetes, as the other 'clusterboot.contact-points' properties configure, and in
 * ContactPointProvider beans. With 'false', it contacts only the seed nodes.
 * @param dnsName DNS name under which a node finds the addresses of all nodes, such as
 * that of a headless service. A name that starts with an underscore is looked up as the
 * full name of SRV records.
 * @param dnsServer Address (host:port) of the name server for
 * 'clusterboot.contact-points.dns-name'. By default, the name servers of the operating
 * system are used.
 * @param labelSelector Label selector with which a node finds the pods of all nodes in
 * the Kubernetes API, for example 'app=shop'.
 * @param port Cluster port of the nodes that DNS or Kubernetes lists, unless SRV records
 * contain it. Defaults to the value of 'clusterboot.port'.
 * @param jdbc Whether the nodes find each other through the table 'clusterboot_node' of a
 * database that they share. If 'clusterboot.seed-nodes' is not set, the database then
 * also decides which member leads, because 'witness' becomes the default of
 * 'clusterboot.quorum.mode'.
 */
@ConfigurationProperties("clusterboot.contact-points")
public record ContactPointProperties(@DefaultValue("true") boolean enabled, @Nullable String dnsName,
		@Nullable NodeAddress dnsServer, @Nullable String labelSelector, @Nullable Integer port,
		@DefaultValue("false") boolean jdbc) {

	/**
	 * Creates the properties.
	 */
	@ConstructorBinding
	public ContactPointProperties {
	}

	/**
	 * Creates the properties without contact points in a database.
	 * @param enabled whether to look up contact points
	 * @param dnsName the DNS name of the nodes
	 * @param dnsServer the address of the name server
	 * @param labelSelector the label selector of the pods
	 * @param port the cluster port of the contact points
	 */
	public ContactPointProperties(boolean enabled, @Nullable String dnsName, @Nullable NodeAddress dnsServer,
			@Nullable String labelSelector, @Nullable Integer port) {
		this(enabled, dnsName, dnsServer, labelSelector, port, false);
	}

	/**
	 * Return the port of the contact points.
	 * @param ownPort the value of {@code clusterboot.port}
	 * @return the port
	 */
	public int determinePort(int ownPort) {
		int port = (this.port != null) ? this.port : ownPort;
		if (port < 1 || port > 65535) {
			throw new InvalidSettingException("clusterboot.contact-points.port",
					"must be the cluster port of the other members, between 1 and 65535");
		}
		return port;
	}

}
