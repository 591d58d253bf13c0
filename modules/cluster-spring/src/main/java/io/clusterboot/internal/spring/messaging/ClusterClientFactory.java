package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.spring.messaging.ClusterClientInterceptor.Route;
import io.clusterboot.internal.spring.messaging.ReactorReturnTypeAdapters.FluxAdapter;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterRouter;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.DisposableBean;

/**
 * Creates client proxies for {@link ClusterExchange @ClusterExchange} interfaces.
 */
public final class ClusterClientFactory implements DisposableBean {

	/**
	 * The number of other members to which an idempotent call is sent if the first one is
	 * lost.
	 */
	private static final int RETRIES = 2;

	/**
	 * The most that a router allows, so a call waits for a singleton until its timeout.
	 */
	private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

	private final DefaultClusterRouterFactory routerFactory;

	private final Codecs codecs;

	private final List<Router> routers = new ArrayList<>();

	public ClusterClientFactory(DefaultClusterRouterFactory routerFactory, Codecs codecs) {
		this.routerFactory = routerFactory;
		this.codecs = codecs;
	}

	public DefaultClusterRouterFactory routerFactory() {
		return this.routerFactory;
	}

	/**
	 * Creates the bean of a router, also if a test has mocked the bean of the factory.
	 */
	ClusterRouter createFromProperties(String name) {
		return this.routerFactory.create(this.routerFactory.settings(name));
	}

	<T> T create(Class<T> type) {
		// The class loader of a web server's thread cannot implement an interface that is
		// not public
		return type.cast(new ProxyFactory(type, new ClusterClientInterceptor(type, (method) -> route(type, method)))
			.getProxy(type.getClassLoader()));
	}

	private Route route(Class<?> type, Method method) {
		ServiceMethod service = new ServiceMethod(type, method, this.codecs);
		service.checkClient();
		ExchangeSettings exchange = ExchangeSettings.of(type, method);
		RouterSettings settings = settings(service, exchange);
		if (settings.strategy() == RoutingStrategy.CONSISTENT_HASH && !service.hasRoutingKey()) {
			throw new IllegalStateException("@ClusterExchange method " + method
					+ " uses consistent hashing. Annotate the parameter that chooses the member with @RoutingKey");
		}
		Duration timeout = exchange.timeoutOr(this.routerFactory.askTimeout());
		if (exchange.singleton()) {
			NodeServices.of(this.routerFactory.cluster()).offers().expectSingleton(service.handlerName());
			settings = settings.toBuilder().awaitMembers(LONGEST_WAIT).build();
		}
		Messenger messenger = this.routerFactory.messenger();
		BackgroundSender background = new BackgroundSender(messenger, service.handlerName(),
				this.routerFactory.executor());
		MessageSender sender = (service.isSuspending() && !(service.returnType() instanceof FluxAdapter))
				? new CancellableCalls(messenger, background, timeout) : messenger;
		return new Route(service, createRouter(settings, sender), sender, background, timeout, exchange.idempotent());
	}

	private RouterSettings settings(ServiceMethod service, ExchangeSettings exchange) {
		String name = exchange.router();
		if (name == null) {
			return RouterSettings.builder(service.serviceName(), exchange.strategy(), service.handlerName())
				.role(exchange.role())
				.retries(exchange.idempotent() ? RETRIES : 0)
				.build();
		}
		RouterSettings configured = this.routerFactory.routers().find(name, service.handlerName());
		if (configured == null) {
			throw new IllegalStateException("The router '" + name + "' of @ClusterExchange " + service.serviceName()
					+ " does not exist. Either set clusterboot.routers." + name
					+ ".strategy, or use the attribute 'strategy' in place of 'router'");
		}
		return (exchange.idempotent() && configured.retries() == 0) ? configured.toBuilder().retries(RETRIES).build()
				: configured;
	}

	private synchronized Router createRouter(RouterSettings settings, MessageSender sender) {
		Router router = this.routerFactory.createRouter(settings, sender);
		this.routers.add(router);
		return router;
	}

	@Override
	public synchronized void destroy() {
		this.routers.forEach(Router::close);
	}

}
