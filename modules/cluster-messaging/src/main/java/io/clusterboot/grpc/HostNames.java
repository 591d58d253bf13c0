package io.clusterboot.grpc;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.transport.MemberLookup;
import io.grpc.SynchronizationContext;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the hosts of members in the background and remembers the results. They belong
 * to an incarnation, as the next one may have another address behind the same name. Used
 * only in a channel's synchronization context.
 */
final class HostNames {

	/**
	 * Matches IPv4 and IPv6 addresses, which need no lookup. Only the latter contain
	 * colons.
	 */
	private static final Pattern LITERAL = Pattern.compile("[0-9.]+|.*:.*");

	private final MemberLookup lookup;

	private final Executor executor;

	private final SynchronizationContext context;

	private final Runnable onChange;

	private final Map<NodeId, List<InetAddress>> known = new HashMap<>();

	private final Set<NodeId> underWay = new HashSet<>();

	/** The members under way whose addresses no channel needs yet. */
	private final Set<NodeId> prefetching = new HashSet<>();

	/**
	 * Creates an empty cache.
	 * @param lookup finds the addresses of a member with a host name
	 * @param executor runs lookups, which block
	 * @param context runs the code that uses the results
	 * @param onChange called when the result for a member has changed
	 */
	HostNames(MemberLookup lookup, Executor executor, SynchronizationContext context, Runnable onChange) {
		this.lookup = lookup;
		this.executor = executor;
		this.context = context;
		this.onChange = onChange;
	}

	/**
	 * Returns the addresses of a member. A host that was not found is looked up again.
	 * @return the addresses; empty if the name was not found, null if it is not known yet
	 */
	@Nullable List<InetAddress> addresses(NodeId member) {
		if (LITERAL.matcher(member.address().host()).matches()) {
			return find(MemberLookup.BY_NAME, member);
		}
		this.prefetching.remove(member);
		List<InetAddress> addresses = this.known.get(member);
		if (addresses == null || addresses.isEmpty()) {
			lookUp(member);
		}
		return addresses;
	}

	/**
	 * Looks up a member that may serve later. A failure leaves no trace, as the name of a
	 * new pod may not be published yet.
	 */
	void prefetch(NodeId member) {
		if (!LITERAL.matcher(member.address().host()).matches() && !this.known.containsKey(member)
				&& !this.underWay.contains(member)) {
			this.prefetching.add(member);
			lookUp(member);
		}
	}

	/** Looks up all names again. */
	void refresh() {
		List.copyOf(this.known.keySet()).forEach(this::lookUp);
	}

	/** Forgets a member that was removed. */
	void forget(NodeId member) {
		this.known.remove(member);
		this.underWay.remove(member);
		this.prefetching.remove(member);
	}

	private void lookUp(NodeId member) {
		if (this.underWay.add(member)) {
			this.executor.execute(() -> {
				List<InetAddress> found = find(this.lookup, member);
				this.context.execute(() -> onFound(member, found));
			});
		}
	}

	private void onFound(NodeId member, List<InetAddress> addresses) {
		boolean needed = !this.prefetching.remove(member);
		if (!this.underWay.remove(member) || (addresses.isEmpty() && !needed)) {
			return;
		}
		List<InetAddress> before = this.known.get(member);
		// If DNS fails, the addresses that are known may still work.
		if (before != null && (addresses.isEmpty() || addresses.equals(before))) {
			return;
		}
		this.known.put(member, addresses);
		if (addresses.isEmpty()) {
			Loggers.NETWORK.warn(
					"The host name {} of a member is not known to DNS here: it receives no gRPC calls. "
							+ "Correct DNS, or set clusterboot.host of that member to an IP address",
					member.address().host());
		}
		this.onChange.run();
	}

	private static List<InetAddress> find(MemberLookup lookup, NodeId member) {
		try {
			return lookup.lookUp(member.address());
		}
		catch (UnknownHostException ex) {
			return List.of();
		}
	}

}
