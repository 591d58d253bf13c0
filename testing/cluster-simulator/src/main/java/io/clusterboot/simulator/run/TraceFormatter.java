package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.clusterboot.ClusterEvent;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.MemberEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.ReachabilityEvent;
import io.clusterboot.RoleLeaderChangedEvent;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import org.jspecify.annotations.Nullable;

/**
 * Formats the lines of a {@link Trace}. A node is {@code n2}; later incarnations of it
 * are {@code n2.2}, {@code n2.3} and so on.
 */
final class TraceFormatter {

	/** Matches a node id, an address or a host in log messages. */
	private static final Pattern NODE = Pattern.compile("n(\\d{5})(?::7946)?(?:#([0-9a-z]+))?");

	private final Map<NodeAddress, List<NodeId>> incarnations = new HashMap<>();

	static String place(int index) {
		return "n" + index;
	}

	String of(NodeId id) {
		List<NodeId> known = this.incarnations.computeIfAbsent(id.address(), (address) -> new ArrayList<>());
		if (!known.contains(id)) {
			known.add(id);
		}
		int incarnation = known.indexOf(id) + 1;
		return of(id.address()) + ((incarnation > 1) ? "." + incarnation : "");
	}

	private static String of(NodeAddress address) {
		return place(SimulatedCluster.indexOf(address));
	}

	private static String all(Collection<NodeAddress> addresses) {
		return addresses.stream().map(TraceFormatter::of).collect(Collectors.joining(" "));
	}

	/** Replaces node ids and addresses in a log message with short names. */
	String named(String text) {
		Matcher matcher = NODE.matcher(text);
		return matcher.replaceAll((match) -> place(Integer.parseInt(match.group(1))));
	}

	String of(MemberRecord member) {
		return of(member.id()) + " " + member.status();
	}

	String of(ObservationRow row) {
		if (row.subjects().isEmpty()) {
			return "observer " + of(row.observer()) + ": all reachable";
		}
		return "observer " + of(row.observer()) + ": "
				+ row.subjects()
					.entrySet()
					.stream()
					.map((entry) -> of(entry.getKey()) + " " + entry.getValue())
					.collect(Collectors.joining(", "));
	}

	String of(GroupState group) {
		NodeId leader = group.leader();
		return "leader " + ((leader != null) ? of(leader) : "none") + ", voters " + all(group.voters().addresses());
	}

	String of(ClusterEvent event) {
		String name = event.getClass().getSimpleName();
		if (event instanceof MemberEvent change) {
			return name + " " + of(change.member().id());
		}
		if (event instanceof ReachabilityEvent change) {
			return name + " " + of(change.member().id());
		}
		if (event instanceof LeaderChangedEvent change) {
			return name + " " + ((change.leader() != null) ? of(change.leader().id()) : "none");
		}
		if (event instanceof RoleLeaderChangedEvent change) {
			return name + " " + change.role() + " " + ((change.leader() != null) ? of(change.leader().id()) : "none");
		}
		return name;
	}

	String of(Output.Network output) {
		if (output instanceof Output.Send send) {
			return of(send.frame());
		}
		if (output instanceof Output.Call call) {
			return of(call.request());
		}
		if (output instanceof Output.Reply reply) {
			return of(reply.response());
		}
		return (output instanceof Output.Close close) ? "closes the link: " + close.reason() : name(output);
	}

	private String of(Frame frame) {
		String name = name(frame);
		if (frame instanceof Frame.Gossip gossip) {
			return name + " " + gossip.sequence() + ": " + of(gossip.delta()) + seen(gossip.seen());
		}
		if (frame instanceof Frame.GossipAck ack) {
			return name + " " + ack.sequence();
		}
		if (frame instanceof Frame.Vote vote) {
			return name + (vote.granted() ? " granted" : " refused");
		}
		if (frame instanceof Frame.IndirectProbeRequest request) {
			return name + " " + of(request.subject());
		}
		if (frame instanceof Frame.IndirectProbeReply reply) {
			return name + " " + of(reply.subject()) + " " + reply.outcome();
		}
		return (frame instanceof Frame.Rejected refused) ? name + " " + refused.reason() : name;
	}

	private String of(Request request) {
		if (request instanceof Request.Query query) {
			return name(query) + ": " + summary(query.summary());
		}
		return name(request);
	}

	private String of(Response response) {
		if (response instanceof Response.Clustered clustered) {
			return name(clustered) + ": " + summary(clustered.summary());
		}
		if (response instanceof Response.Welcome welcome) {
			return name(welcome) + ": " + of(welcome.state());
		}
		return (response instanceof Response.Rejected rejected) ? name(rejected) + " " + rejected.reason()
				: name(response);
	}

	private static String name(Object message) {
		return message.getClass().getSimpleName();
	}

	private static String summary(@Nullable GroupSummary summary) {
		if (summary == null) {
			return "in no group";
		}
		return "in a group of " + summary.size() + (summary.primary() ? ", primary" : "");
	}

	String of(Delta delta) {
		List<String> parts = new ArrayList<>();
		delta.members().forEach((member) -> parts.add(of(member)));
		delta.tombstones().forEach((id) -> parts.add(of(id) + " REMOVED"));
		delta.rows().forEach((row) -> parts.add(of(row)));
		delta.data().forEach((data) -> parts.add("data of " + of(data.id())));
		GroupState group = delta.group();
		if (group != null) {
			parts.add(of(group));
		}
		return parts.isEmpty() ? "no news" : String.join(", ", parts);
	}

	private static String seen(SeenSet seen) {
		if (seen.isComplete()) {
			return "; seen by all";
		}
		int count = 0;
		for (long word : seen.words()) {
			count += Long.bitCount(word);
		}
		return "; seen by " + count;
	}

}
