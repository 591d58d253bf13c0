package io.clusterboot.spring;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.messaging.LossLog;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.Router.AskRequest;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.RoutingStrategy;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;

/**
 * Sends messages to handlers on members of the cluster. Choose the receiver first, then
 * set options, then send:
 *
 * <pre class="code">
 * cluster.anyMember("pricing")
 *     .withTimeout(Duration.ofSeconds(1))
 *     .ask("quotes", request, Quote.class);
 * </pre>
 *
 * To call another member through an interface, which is the usual way, use
 * {@link ClusterExchange @ClusterExchange}. To notify all members, publish a
 * {@link ClusterWide @ClusterWide} event. Use this class to address a specific member, to
 * send a message without an answer, or to collect the answers of all members.
 * <p>
 * A message is handled at most once, unless it is an
 * {@linkplain MemberTarget#idempotent() idempotent} ask. Messages from one member to a
 * handler on another member arrive in order. If messages to {@link #anyMember()} have to
 * be redirected, as after a crash of the chosen member, their order can change. A
 * template is safe for use by many threads. The template keeps a router for each
 * combination of role and handler that you use, so take these names from a fixed set.
 * <p>
 * Spring's ahead-of-time processing registers the types that your listeners and exchange
 * interfaces declare, so those types need no reflection hints in a native image. Add
 * {@code @RegisterReflectionForBinding} for the types that this processing cannot see: a
 * type that the application only passes to this class or to a router, a subclass that
 * only {@code @JsonSubTypes} names, and the class of an element in a
 * {@code List<Object>}.
 */
public class ClusterTemplate implements DisposableBean {

	/**
	 * The number of other members to which an idempotent ask is sent if the first one is
	 * lost.
	 */
	private static final int RETRIES = 2;

	private final Cluster cluster;

	private final Messenger messenger;

	private final MessageOptions defaults;

	private final Executor executor;

	private final LossLog losses;

	private final Map<Destination, Router> routers = new ConcurrentHashMap<>();

	private volatile boolean closed;

	/**
	 * Create a template.
	 * @param cluster the cluster
	 * @param messenger the messenger that sends the messages
	 * @param askTimeout how long to wait for an answer
	 * @param executor sends the messages that waited for the first member with a role
	 */
	public ClusterTemplate(Cluster cluster, Messenger messenger, Duration askTimeout, Executor executor) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.defaults = new MessageOptions(Map.of(), askTimeout, false);
		this.executor = executor;
		this.losses = new LossLog(NodeServices.of(cluster).notices());
	}

	/**
	 * Select any member. Each message goes to the next member in turn that has the
	 * message's handler.
	 * @return the target
	 */
	public MemberTarget anyMember() {
		return new MemberTarget(new AnyMember(this, null), this.defaults);
	}

	/**
	 * Select any member with a role. Each message goes to the next member in turn that
	 * has the message's handler.
	 * @param role the role
	 * @return the target
	 */
	public MemberTarget anyMember(String role) {
		return new MemberTarget(new AnyMember(this, role), this.defaults);
	}

	/**
	 * Select a specific member. A message cannot go to any other member, so it waits up
	 * to {@code clusterboot.messaging.connect-timeout} for a connection, and is then
	 * dropped. An ask then fails with {@link Reason#NOT_CONNECTED}. If the ask times out
	 * first, as it usually does with the default timeouts, it fails with
	 * {@link Reason#TIMEOUT}.
	 * @param address the address of the member
	 * @return the target
	 */
	public MemberTarget member(NodeAddress address) {
		return new MemberTarget(new OneMember(this.cluster, this.messenger, this.losses, address), this.defaults);
	}

	/**
	 * Select all members. A message goes to the members that have its handler.
	 * @return the target
	 */
	public AllMembersTarget allMembers() {
		return allMembersOf(null);
	}

	/**
	 * Select all members with a role. A message goes to the members that have its
	 * handler.
	 * @param role the role
	 * @return the target
	 */
	public AllMembersTarget allMembers(String role) {
		return allMembersOf(role);
	}

	private AllMembersTarget allMembersOf(@Nullable String role) {
		return new AllMembersTarget((handler) -> router(role, handler, RoutingStrategy.BROADCAST), this.defaults);
	}

	private Router router(@Nullable String role, String handler, RoutingStrategy strategy) {
		Router router = this.routers.computeIfAbsent(new Destination(role, handler, strategy), this::open);
		if (this.closed) {
			router.close();
		}
		return router;
	}

	private Router open(Destination destination) {
		String name = (destination.role != null) ? destination.role + "/" + destination.handler : destination.handler;
		RouterSettings settings = RouterSettings.builder(name, destination.strategy, destination.handler)
			.role(destination.role)
			.retries(RETRIES)
			.build();
		return new Router(this.cluster, this.messenger, settings, this.executor);
	}

	@Override
	public void destroy() {
		this.closed = true;
		this.routers.values().forEach(Router::close);
	}

	private record Destination(@Nullable String role, String handler, RoutingStrategy strategy) {
	}

	private record AnyMember(ClusterTemplate template, @Nullable String role) implements MemberTarget.Receiver {
		@Override
		public CompletableFuture<Void> send(String handler, Object payload, Map<String, String> headers) {
			return this.template.router(this.role, handler, RoutingStrategy.ROUND_ROBIN).tell(payload, headers, null);
		}

		@Override
		public <T> CompletableFuture<@Nullable T> ask(String handler, AskRequest<T> question) {
			return this.template.router(this.role, handler, RoutingStrategy.ROUND_ROBIN).ask(question);
		}
	}

	private record OneMember(Cluster cluster, Messenger messenger, LossLog losses,
			NodeAddress address) implements MemberTarget.Receiver {
		@Override
		public CompletableFuture<Void> send(String handler, Object payload, Map<String, String> headers) {
			try {
				this.messenger.tell(id(), handler, payload, headers);
				return CompletableFuture.completedFuture(null);
			}
			catch (UndeliveredException ex) {
				this.losses.onNotSent(handler, ex);
				return CompletableFuture.failedFuture(ex);
			}
		}

		@Override
		public <T> CompletableFuture<@Nullable T> ask(String handler, AskRequest<T> question) {
			try {
				return this.messenger.ask(id(), handler, question.payload(), question.headers(), question.reply(),
						question.timeout());
			}
			catch (UndeliveredException ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}

		private NodeId id() {
			return this.cluster.state()
				.member(this.address)
				.map(Member::id)
				.orElseThrow(() -> new UndeliveredException(Reason.NO_SUCH_MEMBER,
						this.address + " is not a member of the cluster"));
		}
	}

}
