package io.clusterboot.routing;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to the members with a role, according to a {@link RoutingStrategy}. The
 * messages go to a handler that each of these members has (a group), or to workers that
 * the members start (a {@link WorkerPool}). The routees are the reachable UP members of
 * the latest snapshot, or the WEAKLY_UP ones if there are none. A member that leaves or
 * becomes unreachable receives no further messages. One on {@linkplain Member#isStandby()
 * standby} receives only broadcasts and local messages.
 * <p>
 * The messages of one thread to one routee arrive in order, including those that waited
 * for the first routee. Only an ask that is repeated may be overtaken. Safe for use by
 * many threads.
 */
public final class Router implements AutoCloseable {

	private static final Comparator<Member> BY_ID = Comparator.comparing(Member::id);

	final MessageSender sender;

	final RouterEnvironment environment;

	final RouteeSelector selector;

	private final Cluster cluster;

	private final RouterSettings settings;

	private final WaitingRoom waitingRoom;

	private final Cluster.Subscription subscription;

	private volatile Routees routees = Routees.NONE;

	/** Whether any member has had the role of the routees. */
	private volatile boolean roleSeen;

	private volatile boolean closed;

	/**
	 * Creates a router.
	 * @param cluster the cluster of the routees
	 * @param sender sends the messages, usually the messenger of this node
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
		this.waitingRoom = new WaitingRoom(settings, environment, this::isRoleUnknown);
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
	 * Returns the members to which the router currently sends.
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
	 * @return completes when the message is accepted for sending; fails with
	 * {@link UndeliveredException}. A broadcast is sent to all routees that can be
	 * reached before it fails
	 * @throws IllegalArgumentException if the strategy needs a key and there is none
	 */
	public CompletableFuture<Void> tell(Object payload, Map<String, String> headers, @Nullable Object key) {
		checkKey(key);
		try {
			if (this.closed) {
				throw this.waitingRoom.stopped();
			}
			if (this.waitingRoom.isEmpty() && send(payload, headers, key)) {
				return CompletableFuture.completedFuture(null);
			}
			PendingSend<Void> tell = new PendingSend<>(this) {
				@Override
				boolean send() {
					try {
						if (!Router.this.send(payload, headers, key)) {
							return false;
						}
						end(null, null);
					}
					catch (RuntimeException ex) {
						end(null, ex);
					}
					return true;
				}
			};
			await(tell, payload, headers, this.settings.awaitMembers());
			return tell.result;
		}
		catch (UndeliveredException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Sends a request. If there is no routee, the request waits for the first one, like a
	 * message. If the routee is lost and certainly did not handle the request, another
	 * routee is asked. If the routee may have handled it, another one is asked only if
	 * the request is idempotent, up to {@link RouterSettings#retries()} times.
	 * @param request the request
	 * @param <T> the type of the answer
	 * @return the answer, null if it is empty; fails with {@link UndeliveredException} or
	 * {@link io.clusterboot.messaging.HandlerFailedException}
	 * @throws IllegalArgumentException if the strategy needs a key and there is none
	 */
	public <T> CompletableFuture<@Nullable T> ask(AskRequest<T> request) {
		checkKey(request.key());
		return ask(request, new RoutedAsk<>(request, this));
	}

	/**
	 * Asks all routees, regardless of the strategy, and waits for each of them. If there
	 * is no routee, the request waits for the first one, like a message. A routee that is
	 * lost is not asked again.
	 * @param request the request
	 * @param <T> the type of an answer
	 * @return the answers and failures of all routees, even if all of them failed; fails
	 * with {@link UndeliveredException} if there is no routee
	 * @throws IllegalStateException if the routees are the workers of a pool
	 */
	public <T> CompletableFuture<GatheredAnswers<T>> gather(AskRequest<T> request) {
		if (this.settings.pool() != null) {
			throw new IllegalStateException("Router '" + this.settings.name()
					+ "' sends to a pool, and answers are gathered by member: use a router without a pool");
		}
		return ask(request, new GatheringAsk<>(request, this));
	}

	/** Asks now, or later if there is no routee yet. */
	private <R extends @Nullable Object> CompletableFuture<R> ask(AskRequest<?> request, PendingSend<R> ask) {
		try {
			if (this.closed) {
				throw this.waitingRoom.stopped();
			}
			if (!this.waitingRoom.isEmpty() || !ask.send()) {
				await(ask, request.payload(), request.headers(), request.timeout());
			}
			return ask.result;
		}
		catch (UndeliveredException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private void checkKey(@Nullable Object key) {
		if (key == null && this.settings.strategy() == RoutingStrategy.CONSISTENT_HASH) {
			throw new IllegalArgumentException("Router '" + this.settings.name()
					+ "' uses consistent hashing and needs a routing key for each message");
		}
	}

	private void await(PendingSend<?> send, Object payload, Map<String, String> headers, Duration most) {
		this.waitingRoom.enter(send, this.sender.weight(payload, headers), most);
		// the first routee may have appeared in the meantime
		openIfAny();
	}

	private void openIfAny() {
		if (!present().isEmpty()) {
			this.waitingRoom.open();
		}
	}

	/**
	 * Sends a message to one routee or to all, depending on the strategy.
	 * @return false if there is no routee
	 * @throws UndeliveredException if the message cannot be sent
	 */
	private boolean send(Object payload, Map<String, String> headers, @Nullable Object key) {
		return (this.settings.strategy() == RoutingStrategy.BROADCAST) ? sendToAll(payload, headers)
				: sendToOne(present(), payload, headers, key);
	}

	private boolean sendToOne(Routees among, Object payload, Map<String, String> headers, @Nullable Object key) {
		Routees left = among;
		while (!left.isEmpty()) {
			Routee routee = this.selector.of(left, key);
			// without another routee, the message waits for a connection to this one
			boolean replaceable = left.size() > 1;
			try {
				this.sender.tell(routee.id(), routee.handler(), payload, headers, replaceable,
						(failure) -> sendToAnother(routee, replaceable, failure, payload, headers, key));
				return true;
			}
			catch (UndeliveredException ex) {
				if (ex.reason() != Reason.NOT_CONNECTED && !RetryDecision.isGone(ex)) {
					throw ex;
				}
				// the snapshot is older than what the sender knows
				left = left.without(List.of(routee.key()));
			}
		}
		return false;
	}

	/**
	 * Sends a message that came back unsent to another routee; returns false if it is
	 * lost.
	 */
	private boolean sendToAnother(Routee lost, boolean replaceable, UndeliveredException failure, Object payload,
			Map<String, String> headers, @Nullable Object key) {
		boolean disconnected = failure.reason() == Reason.NOT_CONNECTED;
		if (!disconnected && !RetryDecision.isGone(failure)) {
			return false;
		}
		Routees present = present();
		Routees others = present.without(List.of(lost.key()));
		if (disconnected && !replaceable && others.size() < present.size()) {
			// it has waited for the connection as long as the settings say
			return false;
		}
		try {
			return sendToOne((disconnected && others.isEmpty()) ? present : others, payload, headers, key);
		}
		catch (UndeliveredException ex) {
			return false;
		}
	}

	private boolean sendToAll(Object payload, Map<String, String> headers) {
		List<UndeliveredException> failures = new ArrayList<>();
		int reached = 0;
		for (Routee routee : present().list()) {
			try {
				this.sender.tell(routee.id(), routee.handler(), payload, headers);
				reached++;
			}
			catch (UndeliveredException ex) {
				if (!RetryDecision.isGone(ex)) {
					failures.add(ex);
				}
			}
		}
		if (!failures.isEmpty()) {
			UndeliveredException first = failures.get(0);
			UndeliveredException all = new UndeliveredException(first.reason(),
					"sent to " + reached + " of " + (reached + failures.size()) + " routees: " + first.getMessage(),
					reached > 0);
			failures.forEach(all::addSuppressed);
			throw all;
		}
		return reached > 0;
	}

	/** The routees in the latest snapshot of the cluster. */
	Routees present() {
		Routees known = this.routees;
		return (known.state() == this.cluster.state()) ? known : refresh();
	}

	private synchronized Routees refresh() {
		ClusterState state = this.cluster.state();
		Routees known = this.routees;
		if (known.state() != state) {
			known = known.next(state, this.settings, this.environment.clock().getAsLong());
			this.routees = known;
			this.roleSeen = this.roleSeen || hasRole(state, this.settings.role());
		}
		return known;
	}

	/** Whether this node is in a cluster in which no member has had the role. */
	private boolean isRoleUnknown() {
		return !this.roleSeen && !this.cluster.state().members().isEmpty();
	}

	private static boolean hasRole(ClusterState state, @Nullable String role) {
		return role == null || state.members().stream().anyMatch((member) -> member.hasRole(role));
	}

	/**
	 * Stops sending. Messages that wait for a routee fail. Asks that were already sent
	 * still receive their answers.
	 */
	@Override
	public void close() {
		this.closed = true;
		this.subscription.close();
		this.waitingRoom.close();
	}

	/**
	 * A request to a router.
	 *
	 * @param payload the payload; must not be changed afterwards
	 * @param headers the headers of the message
	 * @param key the routing key, required by {@link RoutingStrategy#CONSISTENT_HASH}
	 * @param reply the type of the answer
	 * @param timeout how long to wait for it, all attempts included
	 * @param idempotent whether it does no harm to handle the request twice
	 * @param <T> the same type
	 */
	public record AskRequest<T>(Object payload, Map<String, String> headers, @Nullable Object key, Type reply,
			Duration timeout, boolean idempotent) {
	}

}
