package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.NodeId;
import io.clusterboot.ReachabilityEvent;
import io.clusterboot.internal.ExponentialBackoff;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.offers.Offers.Listed;
import io.clusterboot.internal.serving.ServingMembers;
import io.clusterboot.messaging.Failover;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Fetches the lists that the {@link Offers} of this node miss, and gives its own list to
 * other members. One request at a time is on its way for each digest. Its conversations
 * end when no list is missing, so that they cause no idle traffic. All but the answers
 * run on the timer.
 */
final class OfferExchange implements AutoCloseable {

	private final Map<String, Fetch> fetches = new HashMap<>();

	/** Since when the list of each member has been missing. */
	private final Map<NodeId, Long> missingSince = new HashMap<>();

	private final Cluster cluster;

	private final Offers offers;

	private final Notices notices;

	private final MessageSender sender;

	private final PeerRegistry peers;

	private final int pageBytes;

	private final Timer timer;

	private final Alarm alarm;

	private final List<Runnable> registrations = new CopyOnWriteArrayList<>();

	private String encodedDigest = "";

	private byte[] encoded = new byte[0];

	OfferExchange(Cluster cluster, MessageSender sender, PeerRegistry peers, MessagingSettings settings) {
		NodeServices node = NodeServices.of(cluster);
		this.cluster = cluster;
		this.offers = node.offers();
		this.notices = node.notices();
		this.sender = sender;
		this.peers = peers;
		this.pageBytes = settings.maxPayloadBytes();
		this.timer = node.newTimer();
		this.alarm = new Alarm(this.timer, this::update);
	}

	void start(Handlers handlers) {
		this.registrations.add(handlers.add(HandlerRegistration.of(InternalHandlers.OFFERS,
				(request) -> answer((byte[]) request.payload()), byte[].class)));
		this.registrations.add(this.offers.onChange(this.alarm::setForNow));
		this.registrations.add(NodeServices.observe(this.cluster, this::onEvent)::close);
	}

	private void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent || event instanceof ReachabilityEvent) {
			this.alarm.setForNow();
		}
	}

	private synchronized byte[] answer(byte[] request) {
		Listed own = this.offers.own();
		if (!own.digest().equals(this.encodedDigest)) {
			this.encodedDigest = own.digest();
			this.encoded = OfferCodec.encode(own.offers());
		}
		return OfferCodec.page(request, this.encodedDigest, this.encoded, this.pageBytes);
	}

	private void update() {
		Map<String, List<NodeId>> missing = this.offers.missing();
		markOverdue(missing.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
		this.fetches.entrySet()
			.removeIf((fetch) -> fetch.getValue().asked == null && !missing.containsKey(fetch.getKey()));
		missing.forEach(
				(digest, members) -> this.fetches.computeIfAbsent(digest, (first) -> new Fetch()).askOneOf(members));
		if (this.fetches.isEmpty()) {
			this.peers.endOffers();
		}
	}

	private void markOverdue(Set<NodeId> members) {
		long now = Timer.now();
		this.missingSince.keySet().retainAll(members);
		for (NodeId member : members) {
			long due = this.missingSince.computeIfAbsent(member, (first) -> now) + ServingMembers.REPLACEABLE_WAIT_MS;
			if (now >= due) {
				this.offers.onOverdue(member);
			}
			else {
				this.alarm.setFor(due);
			}
		}
	}

	private boolean canAsk(NodeId member) {
		return this.cluster.state().member(member).filter(Member::reachable).isPresent()
				&& this.fetches.values().stream().noneMatch((fetch) -> member.equals(fetch.asked));
	}

	private void onFailed(NodeId member, Throwable failure) {
		// the membership and the callability report a member that does not answer
		this.notices.log((failure instanceof UndeliveredException) ? Level.DEBUG : Level.WARN,
				"messaging.offers-unread", member.toString(),
				"The handlers of " + member.address() + " are unknown: " + Printable.clause(failure)
						+ ". Routers choose other members for one-way messages until they are known. "
						+ "If that member has too many handlers, give it fewer. Otherwise report this as a bug",
				null);
	}

	@Override
	public void close() {
		this.registrations.forEach(Runnable::run);
		this.timer.close();
	}

	/** The attempts to get the list with one digest, from its members in turn. */
	private final class Fetch {

		private final ExponentialBackoff backoff = new ExponentialBackoff(OutboundPeer.FIRST_PAUSE_MS);

		private int turn = ThreadLocalRandom.current().nextInt();

		private long notBefore = Timer.now();

		private @Nullable NodeId asked;

		private void askOneOf(List<NodeId> members) {
			List<NodeId> possible = members.stream().filter(OfferExchange.this::canAsk).sorted().toList();
			if (Timer.now() < this.notBefore) {
				OfferExchange.this.alarm.setFor(this.notBefore);
			}
			else if (this.asked == null && !possible.isEmpty()) {
				ask(possible.get(Math.floorMod(this.turn++, possible.size())), new OfferCodec.Pages());
			}
		}

		private void ask(NodeId member, OfferCodec.Pages pages) {
			this.asked = member;
			Future<?> unused = OfferExchange.this.sender
				.<byte[]>ask(member, InternalHandlers.OFFERS,
						OfferCodec.request(pages.offset(), OfferExchange.this.pageBytes), Map.of(), byte[].class,
						Duration.ofMillis(PeerRegistry.FINISH_TIMEOUT_MS), Failover.ALWAYS)
				.thenApply((page) -> pages.add(Objects.requireNonNull(page)))
				.whenCompleteAsync((list, failure) -> {
					if (failure != null) {
						onFailed(member, Objects.requireNonNullElse(failure.getCause(), failure));
						pause();
					}
					else if (list.isPresent()) {
						OfferExchange.this.offers.onList(member, list.get());
						pause();
					}
					else {
						ask(member, pages);
					}
				}, OfferExchange.this.timer);
		}

		private void pause() {
			this.asked = null;
			this.notBefore = Timer.now() + this.backoff.next(OutboundPeer.LONGEST_PAUSE_MS);
			update();
		}

	}

}
