package io.clusterboot.routing;

import java.lang.reflect.Type;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.messaging.LossLog;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.internal.serving.ServingMembers;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to the members with a role, according to a {@link RoutingStrategy}. A
 * router sends either to a handler on the members that have it (a group), or to workers
 * that the members start (a {@link WorkerPool}). The routees are the reachable UP members
 * of the latest snapshot, or the WEAKLY_UP members if no UP member is reachable. A member
 * that leaves or becomes unreachable receives no further messages. A member on
 * {@linkplain Member#isStandby() standby} receives only broadcasts and local messages.
 * <p>
 * The messages that one thread sends to one routee arrive in order, including messages
 * that waited for the first routee. However, if a routee fails, as when its member is
 * killed, the router can resend a message or an ask to another routee. Later messages may
 * overtake the resent one. A router is thread-safe.
 * <p>
 * This is the API for an application without Spring. A Spring application usually calls
 * other members through an interface with {@code @ClusterExchange}, or injects a
 * {@code ClusterRouter}.
 */
public final class Router implements AutoCloseable {

	private static final Comparator<Member> BY_ID = Comparator.comparing(Member::id);

	final MessageSender sender;

	final RouterEnvironment environment;

	final RouteeSelector selector;

	final Shortage shortage;

	final LossLog losses;

	private final Cluster cluster;

	private final Offers offers;

	private final Runnable offerSubscription;

	private final RouterSettings settings;

	private final WaitingRoom waitingRoom;

	private final Cluster.Subscription subscription;

	private volatile Routees routees = Routees.NONE;

	private volatile boolean closed;

	/**
	 * Creates a router.
	 * @param cluster the cluster of the routees
	 * @param sender sends the messages, usually this member's messenger
	 * @param settings the settings
	 * @param executor sends the messages that waited for a routee; its tasks may block if
	 * the sender waits for room in a queue
	 */
	public Router(Cluster cluster, MessageSender sender, RouterSettings settings, Executor executor) {
		this(cluster, sender, settings, RouterEnvironment.real(executor));
	}

	Router(Cluster cluster, MessageSender sender, RouterSettings settings, RouterEnvironment environment) {
		this.cluster = cluster;
		this.sender = sender;
		this.settings = settings;
		this.environment = environment;
		this.selector = RouteeSelector.by(settings, environment);
		NodeServices node = NodeServices.of(cluster);
		this.offers = node.offers();
		this.losses = new LossLog(node.notices());
		this.shortage = new Shortage(cluster, node, settings, environment, this::present);
		this.waitingRoom = new WaitingRoom(settings, environment, this.shortage);
		this.offerSubscription = this.offers.onChange(this.waitingRoom::open);
		this.subscription = NodeServices.observe(cluster, (event) -> openIfAny());
		present();
	}

	/**
	 * Returns the settings.
	 * @return the settings
	 */
	public RouterSettings settings() {
		return this.settings;
	}

	/**
	 * Returns the members to which the router currently sends. If no member has the
	 * handler, these are the members that an ask tries.
	 * @return the members, sorted by id, each once
	 */
	public List<Member> routees() {
		return present().list().stream().map(Routee::member).distinct().sorted(BY_ID).toList();
	}

	/**
	 * Sends a message. If there is no routee, the message waits for the first one, up to
	 * {@link RouterSettings#awaitMembers()}. Up to 10,000 messages and 8 MiB can wait.
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param key the routing key, required by {@link RoutingStrategy#CONSISTENT_HASH}
	 * @return a future that completes when the message is accepted for sending, or fails
	 * with {@link UndeliveredException}. Even if a broadcast fails, it is first sent to
	 * all routees that can be reached
	 * @throws IllegalArgumentException if the strategy needs a routing key and there is
	 * none
	 */
	public CompletableFuture<Void> tell(Object payload, Map<String, String> headers, @Nullable Object key) {
		checkKey(key);
		return submit(new RoutedTell(payload, headers, key, this), payload, headers, ChronoUnit.FOREVER.getDuration());
	}

	/**
	 * Sends a request. If there is no routee, the request waits for the first routee, as
	 * with {@link #tell}. If the routee is lost and certainly did not handle the request,
	 * another routee is asked. If the lost routee may have handled the request, another
	 * routee is asked only if the request is idempotent, up to
	 * {@link RouterSettings#retries()} times.
	 * @param request the request
	 * @param <T> the type of the answer
	 * @return a future that completes with the answer, or with null if the answer is
	 * empty. The future may fail with {@link UndeliveredException} or
	 * {@link io.clusterboot.messaging.HandlerFailedException}
	 * @throws IllegalArgumentException if the strategy needs a routing key and there is
	 * none
	 */
	public <T> CompletableFuture<@Nullable T> ask(AskRequest<T> request) {
		checkKey(request.key());
		return ask(request, new RoutedAsk<>(request, this));
	}

	/**
	 * Asks all routees, regardless of the strategy, and waits for each of them. If there
	 * is no routee, the request waits for the first routee, as with {@link #tell}. A
	 * routee that is lost is not asked again.
	 * @param request the request
	 * @param <T> the type of an answer
	 * @return a future that completes with the answers and failures of all routees, even
	 * if all of them failed. The future fails with {@link UndeliveredException} if there
	 * is no routee
	 * @throws IllegalStateException if the routees are the workers of a pool
	 */
	public <T> CompletableFuture<GatheredAnswers<T>> gather(AskRequest<T> request) {
		if (this.settings.pool() != null) {
			throw new IllegalStateException("Router '" + this.settings.name()
					+ "' sends to a pool, and answers are gathered by member: use a router without a pool");
		}
		return ask(request, new GatheringAsk<>(request, this));
	}

	/**
	 * If no member has the handler, an ask waits behind one-way messages only as long as
	 * the news of a handler takes.
	 */
	private <R extends @Nullable Object> CompletableFuture<R> ask(AskRequest<?> request, PendingSend<R> ask) {
		Duration most = present().isLacking()
				? shorter(request.timeout(), Duration.ofMillis(ServingMembers.REPLACEABLE_WAIT_MS)) : request.timeout();
		return submit(ask, request.payload(), request.headers(), most);
	}

	/** Sends now, or later if there is no routee yet. */
	private <R extends @Nullable Object> CompletableFuture<R> submit(PendingSend<R> send, Object payload,
			Map<String, String> headers, Duration most) {
		try {
			if (this.closed) {
				throw this.waitingRoom.stopped();
			}
			if (!this.waitingRoom.isEmpty() || !send.send()) {
				Duration timeout = shorter(most, this.settings.awaitMembers());
				// a list takes as long as a connection, which no setting of a router
				// limits
				this.waitingRoom.enter(send, this.sender.weight(payload, headers), timeout,
						shorter(most.minus(timeout), MessagingSettings.DEFAULT.connectTimeout()));
				if (this.sender instanceof DefaultMessenger messenger) {
					messenger.heldMessages().add(this.waitingRoom.finishing);
				}
				this.shortage.onWaiting(send.result);
				// the first routee may have appeared in the meantime
				openIfAny();
			}
		}
		catch (UndeliveredException ex) {
			send.fail(ex);
		}
		return send.result;
	}

	private static Duration shorter(Duration one, Duration other) {
		return (one.compareTo(other) < 0) ? one : other;
	}

	private void checkKey(@Nullable Object key) {
		if (key == null && this.settings.strategy() == RoutingStrategy.CONSISTENT_HASH) {
			throw new IllegalArgumentException("Router '" + this.settings.name()
					+ "' uses consistent hashing and needs a routing key for each message");
		}
	}

	private void openIfAny() {
		if (!present().isEmpty()) {
			this.waitingRoom.open();
		}
	}

	/** The routees in the latest snapshot of the cluster. */
	Routees present() {
		Routees known = this.routees;
		return isCurrent(known, this.cluster.state()) ? known : refresh();
	}

	private boolean isCurrent(Routees known, ClusterState state) {
		return known.state() == state && known.supply().version() == this.offers.version();
	}

	private synchronized Routees refresh() {
		ClusterState state = this.cluster.state();
		Routees known = this.routees;
		if (!isCurrent(known, state)) {
			known = known.next(state, this.offers, this.settings, this.environment.clock().getAsLong());
			this.shortage.onRoutees(state, known);
			this.routees = known;
		}
		return known;
	}

	/**
	 * Stops sending. Messages that wait for a routee fail. However, if this member is
	 * about to learn which handlers a routee has, the messages first wait for that. Asks
	 * that were already sent still receive their answers.
	 */
	@Override
	public void close() {
		this.closed = true;
		Future<?> unused = this.waitingRoom.flush((send) -> false).thenRun(() -> {
			this.subscription.close();
			this.offerSubscription.run();
			this.waitingRoom.close();
			if (this.sender instanceof DefaultMessenger messenger) {
				messenger.heldMessages().remove(this.waitingRoom.finishing);
			}
		});
	}

	/**
	 * A request to a router.
	 *
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param key the routing key, required by {@link RoutingStrategy#CONSISTENT_HASH}
	 * @param reply the type of the answer
	 * @param timeout how long to wait for the answer, all attempts included
	 * @param idempotent whether it does no harm to handle the request twice
	 * @param <T> the type of the answer
	 */
	public record AskRequest<T>(Object payload, Map<String, String> headers, @Nullable Object key, Type reply,
			Duration timeout, boolean idempotent) {
	}

}
