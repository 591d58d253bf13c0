package io.clusterboot.grpc;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.clusterboot.Cluster;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.MemberJoiningEvent;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.serving.ServiceNames;
import io.clusterboot.internal.transport.MemberLookup;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import io.grpc.SynchronizationContext.ScheduledHandle;
import org.jspecify.annotations.Nullable;

/**
 * Updates a channel when the members that serve a role change. All work happens in the
 * channel's synchronization context, so it never delays the events of the cluster.
 */
final class ClusterNameResolver extends NameResolver {

	private static final Map<String, ?> SERVICE_CONFIG = Map.of("loadBalancingConfig",
			List.of(Map.of(ClusterRoundRobinProvider.POLICY, Map.of())));

	private final Cluster cluster;

	private final String role;

	private final SynchronizationContext context;

	private final ScheduledExecutorService timer;

	private final ConfigOrError serviceConfig;

	private final HostNames hosts;

	private final ServiceNames names = new ServiceNames(ServerKind.GRPC);

	private @Nullable Listener2 listener;

	private Cluster.@Nullable Subscription subscription;

	private @Nullable Answer last;

	private @Nullable ScheduledHandle poll;

	ClusterNameResolver(Cluster cluster, String role, Args args) {
		this.cluster = cluster;
		this.role = role;
		this.context = args.getSynchronizationContext();
		this.timer = args.getScheduledExecutorService();
		this.serviceConfig = args.getServiceConfigParser().parseServiceConfig(SERVICE_CONFIG);
		// every channel sets it, even if the application configures none
		this.hosts = new HostNames((cluster instanceof MemberLookup lookup) ? lookup : MemberLookup.BY_NAME,
				Objects.requireNonNull(args.getOffloadExecutor(), "a channel has this executor"), this.context,
				this::resolve);
	}

	@Override
	public String getServiceAuthority() {
		// a placeholder: each address has its own authority
		return this.role.isEmpty() ? ClusterNameResolverProvider.SCHEME
				: URLEncoder.encode(this.role, StandardCharsets.UTF_8);
	}

	@Override
	public void start(Listener2 listener) {
		this.listener = listener;
		this.subscription = NodeServices.observe(this.cluster, (event) -> {
			if (event instanceof MemberRemovedEvent removed) {
				this.context.execute(() -> this.hosts.forget(removed.member().id()));
			}
			else if (event instanceof MemberJoiningEvent joining
					&& RoleEndpoints.of(this.names.in(event.state()), this.role)
						.candidates()
						.contains(joining.member())) {
				// The result is then known when the member serves.
				this.context.execute(() -> this.hosts.prefetch(joining.member().id()));
			}
			if (!(event instanceof LoadChangedEvent)) {
				this.context.execute(this::resolve);
			}
		});
		// a node outside a cluster receives no events
		this.context.execute(this::resolve);
	}

	/**
	 * Called after a failed connection, or while the channel waits for members. The
	 * members are always up to date, but the addresses of their hosts may have changed.
	 */
	@Override
	public void refresh() {
		this.hosts.refresh();
	}

	@Override
	public void shutdown() {
		this.listener = null;
		if (this.subscription != null) {
			this.subscription.close();
		}
	}

	private void resolve() {
		if (this.listener == null) {
			return;
		}
		boolean awaitsJoin = this.last == null && NodeServices.isAwaitingJoin(this.cluster);
		RoleEndpoints servers = RoleEndpoints.of(this.names.in(this.cluster.state()), this.role);
		if (awaitsJoin && servers.servers().isEmpty()) {
			if (this.poll == null || !this.poll.isPending()) {
				this.poll = this.context.schedule(this::resolve, NodeServices.JOIN_POLL.toMillis(),
						TimeUnit.MILLISECONDS, this.timer);
			}
			return;
		}
		List<EquivalentAddressGroup> groups = new ArrayList<>();
		List<String> unresolved = new ArrayList<>();
		boolean pending = false;
		for (RoleEndpoints.Server server : servers.servers()) {
			List<InetAddress> found = this.hosts.addresses(server.host());
			if (found == null) {
				pending = true;
			}
			else if (found.isEmpty()) {
				unresolved.add(server.address().host());
			}
			else {
				groups.add(group(server.address(), found));
			}
		}
		if (groups.isEmpty() && pending && this.last == null) {
			// let the first calls wait for the lookup instead of failing
			return;
		}
		answer(this.listener, new Answer(groups, groups.isEmpty() ? servers.problem(unresolved) : ""));
	}

	private void answer(Listener2 listener, Answer answer) {
		if (answer.equals(this.last)) {
			return;
		}
		this.last = answer;
		StatusOr<List<EquivalentAddressGroup>> result = answer.groups().isEmpty()
				? StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(answer.problem()))
				: StatusOr.fromValue(answer.groups());
		// if the channel rejects the result, it calls refresh() itself
		listener.onResult2(
				ResolutionResult.newBuilder().setAddressesOrError(result).setServiceConfig(this.serviceConfig).build());
	}

	private static EquivalentAddressGroup group(NodeAddress server, List<InetAddress> found) {
		List<SocketAddress> addresses = new ArrayList<>();
		found.forEach((address) -> addresses.add(new InetSocketAddress(address, server.port())));
		// the zone of a link-local address has no meaning on other machines
		String authority = server.toString().replaceFirst("%[^\\]]*", "");
		return new EquivalentAddressGroup(addresses,
				Attributes.newBuilder().set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, authority).build());
	}

	/**
	 * The last result passed to the channel: the servers, or the reason why there are
	 * none.
	 */
	private record Answer(List<EquivalentAddressGroup> groups, String problem) {
	}

}
