package io.clusterboot.internal.stores.dns;

import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.IntSupplier;

import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.spi.NamingManager;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.HostLookup;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/** Finds contact points in the A, AAAA or SRV records of a name. Nothing is cached. */
public final class DnsContactPoints implements ContactPointProvider {

	private final String name;

	private final @Nullable NodeAddress server;

	private final boolean service;

	private final int port;

	/**
	 * Creates the contact points of a name.
	 * @param name the name; that of SRV records starts with an underscore
	 * @param server the name server; null for those of the operating system
	 * @param port supplies the port of the nodes, unless SRV records contain it
	 */
	public DnsContactPoints(String name, @Nullable NodeAddress server, IntSupplier port) {
		this.name = name;
		if (!this.name.matches("[\\w.-]+")) {
			throw new InvalidSettingException("clusterboot.contact-points.dns-name",
					"'" + this.name + "' is not a DNS name. A port belongs in clusterboot.contact-points.port");
		}
		this.server = server;
		this.service = this.name.startsWith("_");
		this.port = this.service ? 0 : port.getAsInt();
	}

	@Override
	public List<NodeAddress> findContactPoints() throws IOException {
		try {
			return this.service ? services() : addresses(this.name, this.port);
		}
		catch (UnknownHostException | NameNotFoundException ex) {
			throw new IOException("the name is unknown (a Kubernetes Service needs publishNotReadyAddresses)", ex);
		}
		catch (NamingException ex) {
			throw new IOException(
					"the name server fails: " + Objects.requireNonNullElse(ex.getRootCause(), ex.getMessage()), ex);
		}
	}

	private List<NodeAddress> services() throws NamingException, UnknownHostException {
		List<NodeAddress> found = new ArrayList<>();
		for (String record : records(this.name, "SRV")) {
			// priority, weight, port and target (RFC 2782)
			String[] fields = record.split(" ", -1);
			String host = StringUtils.trimTrailingCharacter(fields[3], '.');
			int port = Integer.parseInt(fields[2]);
			if (!host.isEmpty()) {
				// the operating system does not know the names of another name server
				found.addAll((this.server != null) ? addresses(host, port) : List.of(new NodeAddress(host, port)));
			}
		}
		return found;
	}

	private List<NodeAddress> addresses(String host, int port) throws NamingException, UnknownHostException {
		List<String> found = (this.server != null) ? records(host, "A")
				: HostLookup.find(host).stream().map(NetUtil::toAddressString).toList();
		return (found.isEmpty() ? records(host, "AAAA") : found).stream()
			.map((address) -> new NodeAddress(address, port))
			.toList();
	}

	// The name is configured or a DNS name, and only attributes are read, no objects.
	@SuppressWarnings("BanJNDI")
	private List<String> records(String host, String type) throws NamingException {
		Properties environment = new Properties();
		environment.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
		environment.setProperty(Context.PROVIDER_URL, (this.server != null) ? "dns://" + this.server : "dns:");
		environment.setProperty("com.sun.jndi.dns.timeout.retries", "2");
		// unlike an InitialDirContext, this one does not follow a name that is a URL
		DirContext context = (DirContext) NamingManager.getInitialContext(environment);
		try {
			Attribute records = context.getAttributes(host, new String[] { type }).get(type);
			return (records != null) ? Collections.list(records.getAll()).stream().map(Object::toString).toList()
					: List.of();
		}
		finally {
			context.close();
		}
	}

	@Override
	public String toString() {
		return "DNS name " + this.name;
	}

}
