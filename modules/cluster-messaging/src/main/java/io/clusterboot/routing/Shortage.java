package io.clusterboot.routing;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.OfferList;
import io.clusterboot.internal.offers.Offered;
import io.clusterboot.internal.serving.ServingMembers;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Explains why a router has no member for its messages: to their sender, in the log, and
 * as a problem of the node. Thread-safe.
 */
final class Shortage {

	/** The problem ends after this time without a failure, or when there is a routee. */
	private static final Duration MEMORY = Duration.ofMinutes(1);

	private final Cluster cluster;

	private final NodeServices node;

	private final RouterSettings settings;

	private final LongSupplier clock;

	private final DelayedTasks delayedTasks;

	private final Supplier<Routees> routees;

	private final Supplier<List<Problem>> source = this::problems;

	/** The node has the {@link #source} for as long as this is set. */
	private final AtomicReference<@Nullable Failure> last = new AtomicReference<>();

	/** Whether any member has had the role of the routees. */
	private final AtomicReference<Presence> role = new AtomicReference<>(Presence.AWAITED);

	/** Whether any of these has had the handler. */
	private final AtomicReference<Presence> handler = new AtomicReference<>(Presence.AWAITED);

	Shortage(Cluster cluster, NodeServices node, RouterSettings settings, RouterEnvironment environment,
			Supplier<Routees> routees) {
		this.cluster = cluster;
		this.node = node;
		this.settings = settings;
		this.clock = environment.clock();
		this.delayedTasks = environment.delayedTasks();
		this.routees = routees;
	}

	/** Takes each snapshot. */
	void onRoutees(ClusterState state, Routees present) {
		if (this.settings.role() == null
				|| state.members().stream().anyMatch((member) -> Routees.hasRole(member, this.settings))) {
			this.role.set(Presence.SEEN);
		}
		if (present.supply().handler().containsValue(Offered.YES)) {
			this.handler.set(Presence.SEEN);
		}
	}

	/** Whether this node is in a cluster in which no member has had the role. */
	private boolean isRoleUnknown() {
		return this.role.get() != Presence.SEEN && !this.cluster.state().members().isEmpty();
	}

	/** Whether there is a routee, so that messages wait only for its list. */
	boolean isAboutToEnd() {
		return this.routees.get().isServed();
	}

	private boolean isHandlerUnknown() {
		return this.routees.get().isLacking() && this.handler.get() != Presence.SEEN;
	}

	/** Whether the role or the handler is probably misspelt, so that no message waits. */
	boolean isLasting() {
		return (this.role.get() == Presence.MISSED && isRoleUnknown())
				|| (this.handler.get() == Presence.MISSED && isHandlerUnknown());
	}

	/** A message has waited for a routee without effect. */
	void onTimeout(Duration waited) {
		if (isHandlerUnknown() && waited.compareTo(this.settings.awaitMembers()) >= 0) {
			this.handler.compareAndSet(Presence.AWAITED, Presence.MISSED);
		}
		if (isRoleUnknown() && this.role.compareAndSet(Presence.AWAITED, Presence.MISSED)) {
			Loggers.MESSAGING.warn(
					"No member has had the role '{}' of router '{}'. It may be misspelt. "
							+ "Messages to it fail at once until there is such a member. "
							+ "Correct the role, or start a member that has it in clusterboot.roles",
					this.settings.role(), this.settings.name());
		}
	}

	/**
	 * A message has begun to wait for a routee. The news of its handler may be on its
	 * way.
	 */
	void onWaiting(Future<?> result) {
		if (isHandlerUnknown()) {
			this.delayedTasks.after(Duration.ofMillis(ServingMembers.REPLACEABLE_WAIT_MS), () -> warnIfWaiting(result));
		}
	}

	private void warnIfWaiting(Future<?> result) {
		if (!result.isDone() && isHandlerUnknown()) {
			this.node.notices()
				.log(Level.WARN, "messaging.handler-missing", this.settings.handler(),
						"Messages wait for a member for up to " + this.settings.awaitMembers().toMillis() + " ms: "
								+ lack(),
						null);
		}
	}

	/** Returns the failure of a message for which there was no routee. */
	UndeliveredException failure(Duration waited) {
		Routees present = this.routees.get();
		if (present.isLacking()) {
			return new UndeliveredException(Reason.NO_HANDLER, lack());
		}
		return new UndeliveredException(Reason.NO_ROUTEE, "router '" + this.settings.name() + "' found no " + wanted()
				+ " within " + waited.toMillis() + " ms" + cause(present));
	}

	private String cause(Routees present) {
		if (this.cluster.state().clusterId() == null) {
			return ", as this node is in no cluster";
		}
		if (isRoleUnknown()) {
			return ", and no member has had this role";
		}
		if (present.supply().form() == Supply.Form.SINGLETON) {
			return " that has started the singleton";
		}
		if (present.pending()) {
			return " that has answered which handlers it has";
		}
		return present.supply().handler().containsValue(Offered.NO)
				? " that has the handler '" + this.settings.handler() + "'" : "";
	}

	String wanted() {
		String where = switch (this.settings.locality()) {
			case ANY -> "";
			case LOCAL -> " at this member";
			case REMOTE -> " at another member";
		};
		return "reachable UP or WEAKLY_UP member" + where + withRole();
	}

	private String withRole() {
		return (this.settings.role() != null) ? " with role '" + this.settings.role() + "'" : "";
	}

	private String lack() {
		return "there is no handler named '" + this.settings.handler() + "' on any member" + withRole() + ". "
				+ remedy();
	}

	private String remedy() {
		boolean pooled = this.settings.pool() != null;
		for (Member member : this.cluster.state().members()) {
			OfferList offers = Objects.requireNonNullElse(this.node.offers().of(member.id()), OfferList.EMPTY);
			List<String> workers = offers.details(Kind.POOL, this.settings.handler());
			if (!workers.isEmpty() && !pooled) {
				return member.address()
						+ " has a pool with this name. Send through a router that has the same clusterboot.routers.<name>.pool.* properties, with pool.max-total="
						+ workers.get(0);
			}
			boolean listens = offers.contains(Kind.HANDLER, this.settings.handler());
			if (listens && pooled) {
				return member.address() + " has a listener with this name, and no pool. Remove clusterboot.routers."
						+ this.settings.name() + ".pool.*";
			}
			if (listens || !workers.isEmpty()) {
				return member.address() + " has it, with the roles " + member.roles()
						+ ". Check the role and the locality that you send to";
			}
		}
		return "Check the name, and start the application that has it";
	}

	/**
	 * A message has failed. That is a problem of the node if its cluster has no member
	 * for it.
	 */
	void onFailure(Throwable failure) {
		Routees present = this.routees.get();
		if (!(failure instanceof UndeliveredException undelivered) || undelivered.reason() == Reason.STOPPED
				|| present.isServed() || this.cluster.state().clusterId() == null) {
			return;
		}
		String text = "Messages to the handler '" + this.settings.handler() + "' fail for lack of a member: "
				+ (present.isLacking() ? lack() : "there is no " + wanted() + cause(present)
						+ ". Start one, or find out why it is unavailable");
		this.node.notices().log(Level.WARN, "messaging.no-routee", this.settings.handler(), text, null);
		if (this.last.getAndSet(new Failure(text, this.clock.getAsLong())) == null) {
			this.node.problems().add(this.source);
		}
	}

	private List<Problem> problems() {
		Failure failure = this.last.get();
		if (failure == null) {
			return List.of();
		}
		if (this.clock.getAsLong() - failure.at() < MEMORY.toNanos() && !this.routees.get().isServed()) {
			return List.of(new Problem(Problem.Type.NO_ROUTEE, failure.text()));
		}
		if (this.last.compareAndSet(failure, null)) {
			this.node.problems().remove(this.source);
		}
		return List.of();
	}

	/**
	 * What the router knows of its role or its handler. It only advances, in this order.
	 */
	private enum Presence {

		/** No member has had it yet, so messages wait for one. */
		AWAITED,

		/** A message has timed out before any member had it, so it may be misspelt. */
		MISSED,

		/** A member has had it, so a shortage may pass. */
		SEEN

	}

	private record Failure(String text, long at) {
	}

}
