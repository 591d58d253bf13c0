package io.clusterboot.internal.transport.grpc;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.MemberLookup;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host name of a node to its current addresses. The resolver of gRPC would
 * use the cache of the JVM.
 */
final class HostResolver extends NameResolver {

	/** What precedes the address in the target of a channel. */
	static final String TARGET_PREFIX = "member:///";

	private final NodeAddress address;

	private final MemberLookup lookup;

	private final Executor executor;

	private final SynchronizationContext context;

	private @Nullable Listener2 listener;

	private HostResolver(Route route, Args args) {
		this.address = route.address();
		this.lookup = route.lookup();
		this.executor = Objects.requireNonNull(args.getOffloadExecutor(), "set by ChannelFactory");
		this.context = args.getSynchronizationContext();
	}

	@Override
	public String getServiceAuthority() {
		return this.address.toString();
	}

	@Override
	public void start(Listener2 listener) {
		this.listener = listener;
		lookUp();
	}

	@Override
	public void refresh() {
		lookUp();
	}

	@Override
	public void shutdown() {
		this.listener = null;
	}

	private void lookUp() {
		this.executor.execute(() -> {
			ResolutionResult result = ResolutionResult.newBuilder().setAddressesOrError(find()).build();
			this.context.execute(() -> {
				if (this.listener != null) {
					this.listener.onResult2(result);
				}
			});
		});
	}

	private StatusOr<List<EquivalentAddressGroup>> find() {
		try {
			return StatusOr.fromValue(this.lookup.lookUp(this.address)
				.stream()
				.map((found) -> new EquivalentAddressGroup(
						(SocketAddress) new InetSocketAddress(found, this.address.port())))
				.toList());
		}
		catch (UnknownHostException ex) {
			return StatusOr
				.fromStatus(Status.UNAVAILABLE.withDescription("unknown host " + this.address.host()).withCause(ex));
		}
	}

	static final class Factory extends NameResolver.Factory {

		private final Route route;

		Factory(Route route) {
			this.route = route;
		}

		@Override
		public NameResolver newNameResolver(URI target, Args args) {
			return new HostResolver(this.route, args);
		}

		@Override
		public String getDefaultScheme() {
			return "member";
		}

	}

}
