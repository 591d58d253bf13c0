package io.clusterboot.grpc;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.Set;

import io.clusterboot.Cluster;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Lets gRPC clients call the members of a cluster by role or application. A channel to
 * {@code cluster:///pricing} calls the reachable UP members with the role
 * {@code pricing}, or else the members of the application with that name. Names are
 * compared in any letter case. A channel to {@code cluster:///} calls all reachable UP
 * members, including this member. If no such member is UP, a channel calls the members
 * that are WEAKLY_UP. A member that is not ready, is on standby, is leaving or is
 * unreachable receives no new calls, but calls in progress continue.
 * {@link ClusterRoundRobinProvider} distributes the calls.
 * <p>
 * A member receives calls if its metadata contains the port of its gRPC server under the
 * metadata key {@link #PORT}. Set the port with {@code clusterboot.metadata.grpc-port} or
 * {@link Cluster#putMetadata}. If no member has a port, or if this node is not a member
 * of a cluster, calls fail as UNAVAILABLE. Calls with {@code stub.withWaitForReady()}
 * wait instead. In the first ten seconds after this node has begun to join, all calls
 * wait for the join.
 * <p>
 * After {@link #register()}, the provider serves all channels that the process builds. If
 * several members run in one process, the provider that registered first is used. To use
 * the cluster of another member, set {@link #CLUSTER} with
 * {@link ManagedChannelBuilder#setNameResolverArg} on the channel.
 * <p>
 * The resolver supplies a service config that contains only the load balancing policy.
 * gRPC prefers that config to the channel's default service config. To use your own
 * service config, for example with retries, call
 * {@link ManagedChannelBuilder#disableServiceConfigLookUp()} and add
 * {@link ClusterRoundRobinProvider#POLICY} to your config.
 * <p>
 * The address of a member's server is the authority of its connections. With TLS, the
 * certificate must therefore contain that host. This class is thread-safe.
 * <p>
 * A channel that Spring Boot creates uses the cluster of its own application. Such a
 * channel keeps its own service config, except with Spring gRPC 1.0. To build a channel
 * yourself in a Spring application, add a parameter of this type to your {@code @Bean}
 * method. Spring then creates and registers the provider before it builds your channel.
 * Without Spring, call {@code new ClusterNameResolverProvider(cluster).register()} first.
 * <p>
 * The usual way to call another member is an interface with {@code @ClusterExchange},
 * which needs no server of your own. Use this class to keep an existing gRPC client.
 */
public final class ClusterNameResolverProvider extends NameResolverProvider implements AutoCloseable {

	/** The scheme of targets, as in {@code cluster:///pricing}. */
	public static final String SCHEME = "cluster";

	/** The metadata key for the port of a member's gRPC server. */
	public static final String PORT = "grpc-port";

	/** The channel argument that selects a cluster other than the registered one. */
	public static final NameResolver.Args.Key<Cluster> CLUSTER = NameResolver.Args.Key.create("io.clusterboot.CLUSTER");

	/** Lower than the priority of DNS, which remains the default scheme. */
	private static final int PRIORITY = 4;

	private final Cluster cluster;

	/**
	 * Creates a provider.
	 * @param cluster the cluster whose members are called; this node can join it later
	 */
	public ClusterNameResolverProvider(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Registers this provider with gRPC, for all channels that the process builds
	 * afterwards.
	 */
	public void register() {
		NameResolverRegistry.getDefaultRegistry().register(this);
	}

	/**
	 * Removes the registration, if there is one. Existing channels continue to work.
	 */
	@Override
	public void close() {
		NameResolverRegistry.getDefaultRegistry().deregister(this);
	}

	/**
	 * Creates a resolver for a target with the scheme {@code cluster}.
	 * @param target the target
	 * @param args the arguments of the channel
	 * @return the resolver; null for another scheme
	 * @throws IllegalArgumentException if the target is not {@code cluster:///role}
	 */
	@Override
	public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
		if (!SCHEME.equals(target.getScheme())) {
			return null;
		}
		String path = target.getPath();
		if (path == null || !path.startsWith("/") || target.getRawAuthority() != null) {
			throw new IllegalArgumentException("'" + target
					+ "' has no role: write cluster:///role, with three slashes, or cluster:/// for all members");
		}
		Cluster chosen = args.getArg(CLUSTER);
		return new ClusterNameResolver((chosen != null) ? chosen : this.cluster, path.substring(1), args);
	}

	@Override
	public String getDefaultScheme() {
		return SCHEME;
	}

	@Override
	public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
		return Set.of(InetSocketAddress.class);
	}

	@Override
	protected boolean isAvailable() {
		return true;
	}

	@Override
	protected int priority() {
		return PRIORITY;
	}

}
