package io.clusterboot.internal.sharing;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.HistoryEntry;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;

/**
 * Sends the decisions of this node to all members, and requests the history from the
 * oldest member after each join. A decision that is lost on the way is not sent again. A
 * node that joins again, as after a merge, also hands its history to that member, which
 * passes on the entries that are new to it. All members then know both sides of a split.
 * <p>
 * Each message is one entry: its fields as text, separated by tabs, and optionally a mark
 * to pass it on. Later versions may append fields. An empty message requests all entries.
 */
public final class HistorySharing implements AutoCloseable {

	private static final String HANDLER = "clusterboot.history";

	private static final String PASS_ON = "pass-on";

	private static final int MAX_ATTEMPTS = 5;

	private final ClusterRuntime cluster;

	private final Messenger messenger;

	private final Runnable handler;

	private final Cluster.Subscription subscription;

	/** Whether this node has entries of an earlier membership that others may lack. */
	private volatile boolean rejoins;

	public HistorySharing(ClusterRuntime cluster, Messenger messenger) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.handler = messenger.handle(HandlerRegistration.of(HANDLER, this::onMessage, String.class));
		cluster.mutableHistory().shareWith(this::sendToAll);
		this.subscription = NodeServices.observe(cluster, this::onEvent);
	}

	private void onEvent(ClusterEvent event) {
		if (event instanceof MembershipEndedEvent) {
			this.rejoins = true;
		}
		else if (event instanceof MemberEvent change && change.isSelf()
				&& (change.status() == MemberStatus.UP || change.status() == MemberStatus.WEAKLY_UP)) {
			request(others().filter((member) -> member.upNumber() > 0)
				.sorted(Comparator.comparingInt(Member::upNumber))
				.limit(MAX_ATTEMPTS)
				.iterator(), this.rejoins ? this.cluster.history() : List.of());
		}
	}

	private Stream<Member> others() {
		ClusterState state = this.cluster.state();
		return state.members()
			.stream()
			.filter((member) -> member.reachable() && member.status() != MemberStatus.DOWN
					&& !member.id().equals(state.self()));
	}

	private void request(Iterator<Member> members, List<HistoryEntry> own) {
		if (members.hasNext()) {
			NodeId member = members.next().id();
			Duration timeout = Duration.ofMillis(this.cluster.timing().of(PeerWait.AGREEMENT));
			Future<?> unused = this.messenger.ask(member, HANDLER, "", Map.of(), String.class, timeout)
				.whenComplete((done, failure) -> {
					if (failure != null) {
						Loggers.MEMBERSHIP.debug("A member did not send its history", failure);
						request(members, own);
					}
					else if (!own.isEmpty()) {
						this.rejoins = false;
						own.forEach((entry) -> send(member, format(entry) + "\t" + PASS_ON));
					}
				});
		}
	}

	private String onMessage(IncomingMessage message) {
		String text = (String) message.payload();
		if (text.isEmpty()) {
			this.cluster.history().forEach((entry) -> send(message.sender(), format(entry)));
		}
		else {
			String[] fields = text.split("\t", -1);
			HistoryEntry entry = new HistoryEntry(Instant.parse(fields[0]), fields[1], fields[2], fields[3],
					NodeAddress.parse(fields[4]));
			if (this.cluster.mutableHistory().add(entry) && fields.length > 5 && fields[5].equals(PASS_ON)) {
				sendToAll(entry);
			}
		}
		return "";
	}

	private void sendToAll(HistoryEntry entry) {
		String text = format(entry);
		others().forEach((member) -> send(member.id(), text));
	}

	private static String format(HistoryEntry entry) {
		return String.join("\t", entry.time().toString(), entry.type(), entry.node(), entry.message(),
				entry.recordedBy().toString());
	}

	private void send(NodeId to, String text) {
		try {
			this.messenger.tell(to, HANDLER, text, Map.of(), false, (failure) -> true);
		}
		catch (UndeliveredException ex) {
			Loggers.MEMBERSHIP.debug("An entry of the history was not sent to {}", to, ex);
		}
	}

	@Override
	public void close() {
		this.cluster.mutableHistory().shareWith((entry) -> {
		});
		this.subscription.close();
		this.handler.run();
	}

}
