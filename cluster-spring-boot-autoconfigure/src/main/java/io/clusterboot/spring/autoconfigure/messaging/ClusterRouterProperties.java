package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.Map;

import io.clusterboot.routing.Locality;
import io.clusterboot.routing.PoolSettings;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.RoutingStrategy;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * {@link ConfigurationProperties Properties} for routers.
 *
 * @param routers Routers by name. A router chooses the member that gets each message that
 * you send through it. Each router is a bean with the router's name, so
 * 'clusterboot.routers.pricing.*' defines the bean 'pricing'.
 */
@ConfigurationProperties("clusterboot")
public record ClusterRouterProperties(@DefaultValue Map<String, Router> routers) {

	@Nullable RouterSettings findSettings(String name, @Nullable String handler) {
		Router router = this.routers.get(name);
		if (router == null) {
			return null;
		}
		return (handler != null) ? router.settings(name, handler) : router.settings(name);
	}

	/**
	 * Router properties.
	 *
	 * @param strategy Strategy that chooses the member for each message.
	 * @param handler Name of the handler to send to. Defaults to the name of the router.
	 * @param role Role of the members to send to. By default, the router chooses among
	 * all members that have the handler.
	 * @param locality Whether to send to any member, only to this member (local) or only
	 * to other members (remote).
	 * @param weaklyUp Whether WEAKLY_UP members get messages even while an UP member is
	 * reachable.
	 * @param awaitMembers Time for which a message waits if there is no member to send it
	 * to. The message then fails.
	 * @param slowStart Time during which a member that was unreachable receives a reduced
	 * share of the messages.
	 * @param tailChopping Tail-chopping properties.
	 * @param retries Maximum number of times that an ask is retried on another member if
	 * the chosen member is lost before it answers. Set it only if messages may safely be
	 * handled twice.
	 * @param pool Pool properties. By default, there is no pool, and the router sends to
	 * the members' listeners.
	 */
	public record Router(@DefaultValue("round-robin") RoutingStrategy strategy, @Nullable String handler,
			@Nullable String role, @DefaultValue("any") Locality locality, @DefaultValue("false") boolean weaklyUp,
			@DefaultValue("5s") Duration awaitMembers, @DefaultValue("10s") Duration slowStart,
			@DefaultValue TailChopping tailChopping, @DefaultValue("0") int retries, @Nullable Pool pool) {

		RouterSettings settings(String name) {
			return settings(name, StringUtils.hasText(this.handler) ? this.handler : name);
		}

		/** Ignores the configured handler. */
		RouterSettings settings(String name, String handler) {
			return RouterSettings.builder(name, this.strategy, handler)
				.role(StringUtils.hasText(this.role) ? this.role : null)
				.locality(this.locality)
				.weaklyUp(this.weaklyUp)
				.awaitMembers(this.awaitMembers)
				.slowStart(this.slowStart)
				.tailChoppingInterval(this.tailChopping.interval())
				.retries(this.retries)
				.pool((this.pool != null) ? new PoolSettings(this.pool.maxPerNode(), this.pool.maxTotal()) : null)
				.build();
		}

	}

	/**
	 * Tail-chopping properties.
	 *
	 * @param interval Time to wait for an answer before another member is asked in
	 * addition.
	 */
	public record TailChopping(@DefaultValue("100ms") Duration interval) {

	}

	/**
	 * Pool properties.
	 *
	 * @param maxPerNode Maximum number of workers on each member.
	 * @param maxTotal Maximum number of workers in the cluster. Required for a pool.
	 */
	public record Pool(@DefaultValue("1") int maxPerNode, @DefaultValue("0") int maxTotal) {

	}

}
