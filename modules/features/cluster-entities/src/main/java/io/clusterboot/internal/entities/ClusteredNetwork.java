package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.LeaderAbsence;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.internal.entities.v1.EntityAnnouncement;
import io.clusterboot.internal.entities.v1.EntityReport;
import io.clusterboot.internal.entities.v1.EntityRequest;
import io.clusterboot.internal.entities.v1.EntityResponse;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.AdmittedAnswer;
import io.clusterboot.internal.messaging.InternalHandlers;
import io.clusterboot.internal.ownership.OwnershipRuntime;
import io.clusterboot.internal.ownership.ShardClaim;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.messaging.Failover;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;

/** Carries entities over the messages and the locks of a cluster. */
final class ClusteredNetwork implements EntityNetwork {

	/** The handler of announcements and reports, which never wait behind calls. */
	static final String SHARDS_HANDLER = "clusterboot.shards";

	private static final Set<Reason> HOST_IS_AWAY = Set.of(Reason.NO_SUCH_MEMBER, Reason.MEMBER_GONE,
			Reason.NOT_CONNECTED, Reason.NO_HANDLER, Reason.STOPPED);

	private final Map<String, View> views = new ConcurrentHashMap<>();

	private final LeaderAbsence absence;

	private final ClusterRuntime cluster;

	private final Messenger messenger;

	private final OwnershipRuntime ownership;

	private final Supplier<CompletableFuture<List<OwnedKey>>> owners;

	ClusteredNetwork(ClusterRuntime cluster, Messenger messenger, OwnershipRuntime ownership,
			Supplier<CompletableFuture<List<OwnedKey>>> owners) {
		this.owners = owners;

		this.cluster = cluster;
		this.messenger = messenger;
		this.ownership = ownership;
		this.absence = new LeaderAbsence(cluster.timing().leasesAtStart().factor());
		// it ends with the node
		NodeServices.observe(cluster, (event) -> this.absence.onState(event.state(), Timer.now()));
	}

	@Override
	@SuppressWarnings("ReferenceEquality") // each call asks, and states are immutable
	public Hosts hosts(String type) {
		ClusterState state = this.cluster.state();
		View view = this.views.get(type);
		if (view == null || view.state() != state) {
			view = new View(state, Hosts.of(state, type));
			this.views.put(type, view);
		}
		return view.hosts();
	}

	@Override
	public @Nullable KeyDelay delay() {
		return this.cluster.keyDelay();
	}

	/** A node that was removed and has formed a group of its own misses no member. */
	@Override
	public boolean isCutOff() {
		ClusterState state = this.cluster.state();
		return state.leader() == null && delay() == null && this.absence.outlastsFailover(Timer.now())
				&& (!state.unreachable().isEmpty() || this.cluster.services()
					.problems()
					.current()
					.stream()
					.anyMatch((problem) -> problem.type() == Problem.Type.SPLIT));
	}

	@Override
	public Timing timing() {
		return this.cluster.timing();
	}

	@Override
	public int maxPayloadBytes() {
		return this.ownership.maxPayloadBytes();
	}

	@Override
	public boolean isMember() {
		return this.cluster.state().selfMember().isPresent();
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored") // the callback gets each outcome
	public void send(NodeId to, EntityCall call, Ticket ticket, Map<String, String> headers, long timeoutMs,
			Consumer<Reply> onReply) {
		this.messenger
			.<EntityResponse>ask(to, InternalHandlers.ENTITIES_OF + call.entity().type(),
					EntityWire.toWire(call, ticket, EntityNetwork.startWithin(timeoutMs)), headers,
					EntityResponse.class, Duration.ofMillis(timeoutMs), Failover.UNTIL_SENT)
			.whenComplete((response, failure) -> onReply
				.accept((response != null) ? EntityWire.fromWire(response) : toReply(call, failure)));
	}

	private static Reply toReply(EntityCall call, @Nullable Throwable failure) {
		if (!(failure instanceof UndeliveredException undelivered)) {
			return new Reply.Undelivered(Reason.MALFORMED, "The host of " + call.entity() + " has failed: " + failure,
					true);
		}
		if (!undelivered.mayBeHandled() && HOST_IS_AWAY.contains(undelivered.reason())) {
			return new Reply.Redirect(null);
		}
		return new Reply.Undelivered(undelivered.reason(),
				call.entity() + (undelivered.mayBeHandled() ? " may have been called: " : " was not called: ")
						+ undelivered.getMessage(),
				undelivered.mayBeHandled());
	}

	@Override
	public Runnable serve(EntityHost host) {
		Runnable calls = this.messenger.handle(HandlerRegistration
			.of(InternalHandlers.ENTITIES, (message) -> onRequest(host, message), EntityRequest.class)
			.runningOnEventLoop());
		Runnable shards = this.messenger.handle(
				HandlerRegistration
					.of(SHARDS_HANDLER, (message) -> onShardMessage(host, message), EntityAnnouncement.class,
							EntityReport.class)
					.runningOnEventLoop());
		this.cluster.services().problems().add(host::problems);
		Runnable questions = EntityKey.WHEREABOUTS.answer(this.messenger, host::find);
		Cluster.Subscription events = NodeServices.observe(this.cluster, (event) -> {
			if (!(event instanceof LoadChangedEvent)) {
				host.wake();
			}
		});
		announce(host.typeNames());
		return () -> {
			events.close();
			calls.run();
			shards.run();
			questions.run();
		};
	}

	/** Waits for the node, so that names without room fail the start. */
	private void announce(Collection<String> types) {
		try {
			this.cluster.putMetadata(Map.of(Hosts.METADATA_KEY, String.join(",", types))).join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof InvalidSettingException refusal) ? refusal : ex;
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the messenger awaits a stage
	private static Object onRequest(EntityHost host, IncomingMessage message) {
		EntityRequest request = (EntityRequest) message.payload();
		EntityCall call;
		try {
			call = EntityWire.fromWire(request);
		}
		catch (IllegalArgumentException ex) {
			return EntityWire
				.toWire(new Reply.Undelivered(Reason.MALFORMED, "not a valid call: " + ex.getMessage(), false));
		}
		AdmittedAnswer answer = new AdmittedAnswer();
		host.onCall(message.sender(), call, new Ticket(request.getTicket(), request.getPreviousTicket()),
				message.headers(), request.getStartWithinMs(), (reply) -> answer.complete(EntityWire.toWire(reply)));
		return answer;
	}

	private static @Nullable Object onShardMessage(EntityHost host, IncomingMessage message) {
		if (message.payload() instanceof EntityAnnouncement announcement) {
			host.onAnnouncement(message.sender(), announcement.getType(), AnnouncementWire.fromWire(announcement));
			return null;
		}
		return EntityWire.toWire(host.statistics());
	}

	@Override
	public void announce(NodeId to, String type, ShardAnnouncement announcement) {
		try {
			this.messenger.tell(to, SHARDS_HANDLER, AnnouncementWire.toWire(type, announcement), Map.of(), true,
					ClusteredNetwork::onNotAnnounced);
		}
		catch (UndeliveredException ex) {
			onNotAnnounced(ex);
		}
	}

	/** Returns true, as the announcement is repeated: it is no dead letter. */
	private static boolean onNotAnnounced(UndeliveredException failure) {
		Loggers.ENTITIES.debug("An announcement of shards was not sent: {}", failure.getMessage());
		return true;
	}

	@Override
	public ShardLock claim(String name, Executor later, Runnable onChange) {
		ShardClaim claim = new ShardClaim(this.ownership, name, onChange);
		later.execute(claim::start);
		return new ClaimedLock(claim, later);
	}

	/** Passes on all keys that are held, or none if the leader does not answer. */
	@SuppressWarnings("FutureReturnValueIgnored") // the callback gets each outcome
	void askForOwners(Consumer<List<OwnedKey>> then) {
		this.owners.get().exceptionally((failure) -> {
			Loggers.ENTITIES.debug("The leader has not listed the hosts of a range: {}", failure.getMessage());
			return List.of();
		}).thenAccept(then);
	}

	private record View(ClusterState state, Hosts hosts) {
	}

	private record ClaimedLock(ShardClaim claim, Executor later) implements ShardLock {

		@Override
		public long token() {
			return this.claim.token();
		}

		@Override
		public long formerToken() {
			return this.claim.formerToken();
		}

		@Override
		public boolean isHeld() {
			return this.claim.isHeld();
		}

		@Override
		public boolean hasLease() {
			return this.claim.hasLease();
		}

		@Override
		public boolean isLost() {
			return this.claim.isLost();
		}

		@Override
		public void release() {
			this.later.execute(this.claim::release);
		}

	}

}
