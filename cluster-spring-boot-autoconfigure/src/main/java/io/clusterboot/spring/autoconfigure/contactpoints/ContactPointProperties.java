package io.clusterboot.spring.autoconfigure.contactpoints;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for contact points, the changing addresses
 * at which a node looks for its cluster.
 *
 * @param enabled Whether a node looks for its cluster at contact points. These come from
 * the database, DNS or Kubernetes, as the other 'clusterboot.contact-points' properties
 * configure, and from ContactPointProvider beans. With 'false', a node contacts only the
 * seed nodes.
 * @param dnsName DNS name that resolves to the addresses of all members, such as the name
 * of a headless Service of Kubernetes. A name that starts with an underscore is looked up
 * as the full name of SRV records.
 * @param dnsServer Address (host:port) of the name server for
 * 'clusterboot.contact-points.dns-name'. By default, the name servers of the operating
 * system are used.
 * @param labelSelector Label selector that finds the pods of all members in the
 * Kubernetes API, for example 'app=shop'.
 * @param port Cluster port of the members that DNS or Kubernetes lists, unless SRV
 * records contain the port. Defaults to the value of 'clusterboot.port'.
 * @param jdbc Whether the members find each other through the table 'clusterboot_node' of
 * a database that they share. If 'clusterboot.seed-nodes' is not set, the database then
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
	 * @param dnsName the DNS name of the members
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
