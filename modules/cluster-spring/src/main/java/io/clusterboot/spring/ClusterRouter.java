package io.clusterboot.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.clusterboot.Member;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.RouterSettings;

import org.springframework.beans.factory.DisposableBean;

/**
 * Sends messages to a handler on the members that the router's strategy chooses. Set
 * options first, then send:
 *
 * <pre class="code">
 * quotes.withKey(symbol).ask(request, Quote.class);
 * </pre>
 *
 * There is a bean for each router in {@code clusterboot.routers}.
 * {@link ClusterRouterFactory} creates further routers. A router is safe for use by many
 * threads.
 * <p>
 * Messages that one thread sends through a router to the same member arrive in order. If
 * the router has to redirect messages to another member, as after a crash, their order
 * can change.
 * <p>
 * The usual way to call another member is an interface with
 * {@link ClusterExchange @ClusterExchange}, which can name a strategy or a router too.
 * Use this class to send to a {@link ClusterListener @ClusterListener} or to a pool.
 */
public class ClusterRouter extends RouterTarget implements DisposableBean {

	/**
	 * Create a router.
	 * @param router the router that sends the messages
	 * @param askTimeout how long to wait for an answer
	 */
	public ClusterRouter(Router router, Duration askTimeout) {
		super(router, new MessageOptions(Map.of(), askTimeout, router.settings().retries() > 0), null);
	}

	/**
	 * Return the settings of the router.
	 * @return the settings
	 */
	public RouterSettings getSettings() {
		return this.router.settings();
	}

	/**
	 * Return the members that the router currently sends to.
	 * @return the members, sorted by id
	 */
	public List<Member> getRoutees() {
		return this.router.routees();
	}

	@Override
	public void destroy() {
		this.router.close();
	}

}
