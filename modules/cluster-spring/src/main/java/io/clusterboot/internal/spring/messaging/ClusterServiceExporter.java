package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.spring.messaging.ReactorReturnTypeAdapters.FluxAdapter;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.ClusterExchange;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Exports the beans that implement a {@link ClusterExchange @ClusterExchange} interface,
 * so that other members can call them.
 */
public final class ClusterServiceExporter implements SmartInitializingSingleton, DisposableBean {

	private final ConfigurableListableBeanFactory beans;

	private final Cluster cluster;

	private final Messenger messenger;

	private final Codecs codecs;

	private final int concurrency;

	private final MessagingSettings settings;

	private final Executor executor;

	private volatile @Nullable FluxServer fluxServer;

	public ClusterServiceExporter(ConfigurableListableBeanFactory beans, Cluster cluster, Messenger messenger,
			Codecs codecs, int concurrency, MessagingSettings settings, Executor executor) {
		this.beans = beans;
		this.cluster = cluster;
		this.messenger = messenger;
		this.codecs = codecs;
		this.concurrency = concurrency;
		this.settings = settings;
		this.executor = executor;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Map<Class<?>, String> services = new LinkedHashMap<>();
		for (String name : this.beans.getBeanNamesForAnnotation(ClusterExchange.class)) {
			if (!name.startsWith(ClusterClientsRegistrar.BEAN_NAME_PREFIX) && !ScopedProxyUtils.isScopedTarget(name)) {
				addInterfaces(name, typeOf(name), services);
			}
		}
		services.forEach((type, name) -> export(type, name));
	}

	private @Nullable Class<?> typeOf(String name) {
		return this.beans.getType(MessageReceiver.targetName(name, this.beans));
	}

	private static void addInterfaces(String name, @Nullable Class<?> bean, Map<Class<?>, String> services) {
		for (Class<?> type : (bean != null) ? findServices(bean) : List.<Class<?>>of()) {
			String other = services.put(type, name);
			if (other != null) {
				throw new IllegalStateException("The beans '" + other + "' and '" + name + "' both implement "
						+ type.getName() + ". Only one bean can serve calls of other members, so remove one of them");
			}
		}
	}

	static List<Class<?>> findServices(Class<?> bean) {
		return Stream.of(ClassUtils.getAllInterfacesForClass(bean))
			.filter((type) -> AnnotatedElementUtils.isAnnotated(type, ClusterExchange.class))
			.toList();
	}

	private void export(Class<?> type, String name) {
		MessageReceiver receiver = MessageReceiver.keepsInstance(name, this.beans)
				? MessageReceiver.of(this.beans.getBean(name)) : MessageReceiver.of(name, this.beans);
		Class<?> bean = Objects.requireNonNull(typeOf(name));
		SingletonService registry = new SingletonService(name, receiver, this.beans, NodeServices.of(this.cluster),
				this.messenger, this.settings.askTimeout());
		for (Method method : ServiceMethod.methods(type)) {
			ServiceMethod service = new ServiceMethod(type, method, this.codecs);
			service.checkImplementation(bean);
			Invocation invocation = (arguments) -> receiver.bind(method).invoke(arguments);
			ExchangeSettings.role(type, method)
				.ifPresent((role) -> NodeServices.of(this.cluster)
					.offers()
					.add(new Offer(Offer.Kind.ROLE, service.handlerName(), role)));
			registry.register(type, method, service,
					registration(service, invocation).withConcurrency(this.concurrency), () -> cancelStreams(service));
		}
	}

	private void cancelStreams(ServiceMethod service) {
		if (this.fluxServer != null) {
			this.fluxServer.cancelAll(service.handlerName());
		}
	}

	private HandlerRegistration registration(ServiceMethod service, Invocation invocation) {
		if (service.returnType() instanceof FluxAdapter stream) {
			return streamRegistration(service, stream, invocation);
		}
		if (service.isSuspending()) {
			return suspendingRegistration(service, invocation);
		}
		return HandlerRegistration.of(service.handlerName(),
				(message) -> service.encodeReturnValue(invocation.invoke(service.decodeArguments(message))),
				Arguments.class);
	}

	/** The same handler opens a flux and handles the requests for it. */
	private HandlerRegistration streamRegistration(ServiceMethod service, FluxAdapter stream, Invocation invocation) {
		FluxServer server = fluxServer();
		return HandlerRegistration.of(service.handlerName(), (message) -> {
			if (!(message.payload() instanceof Arguments)) {
				return server.handle(message);
			}
			@Nullable Object[] arguments = service.decodeArguments(message);
			return server.open(() -> {
				if (service.isSuspending()) {
					return Coroutines.toFlux(invocation, arguments);
				}
				Object returned = invocation.invoke(arguments);
				return (returned != null) ? stream.toFlux(returned) : null;
			}, message, this.messenger.currentTrace(), service::encodeValue);
		}, Arguments.class, String.class);
	}

	/** The same handler starts a call and cancels it. */
	private static HandlerRegistration suspendingRegistration(ServiceMethod service, Invocation invocation) {
		RunningCalls calls = new RunningCalls();
		return HandlerRegistration.of(service.handlerName(), (message) -> {
			if (message.payload() instanceof Arguments) {
				return service.encodeReturnValue(
						calls.run(Coroutines.toMono(invocation, service.decodeArguments(message)), message));
			}
			calls.cancel(message);
			return null;
		}, Arguments.class, String.class);
	}

	private FluxServer fluxServer() {
		FluxServer server = this.fluxServer;
		if (server == null) {
			server = new FluxServer(this.cluster, this.settings, this.executor);
			this.fluxServer = server;
		}
		return server;
	}

	/** See {@link FluxServer#finish}. */
	public CompletableFuture<Void> finishStreams(Duration timeout) {
		return (this.fluxServer != null) ? this.fluxServer.finish(timeout) : CompletableFuture.completedFuture(null);
	}

	@Override
	public void destroy() {
		if (this.fluxServer != null) {
			this.fluxServer.close();
		}
	}

}
