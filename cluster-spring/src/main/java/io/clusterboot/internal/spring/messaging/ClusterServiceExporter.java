package io.clusterboot.internal.spring.messaging;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.ClusterExchange;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Exports the beans that implement a {@link ClusterExchange @ClusterExchange} interface,
 * so that other members can call them.
 */
public final class ClusterServiceExporter implements SmartInitializingSingleton, DisposableBean {

	private final ListableBeanFactory beans;

	private final Cluster cluster;

	private final Messenger messenger;

	private final Codecs codecs;

	private final int concurrency;

	private final int maxPayloadBytes;

	private @Nullable FluxServer fluxServer;

	public ClusterServiceExporter(ListableBeanFactory beans, Cluster cluster, Messenger messenger, Codecs codecs,
			int concurrency, int maxPayloadBytes) {
		this.beans = beans;
		this.cluster = cluster;
		this.messenger = messenger;
		this.codecs = codecs;
		this.concurrency = concurrency;
		this.maxPayloadBytes = maxPayloadBytes;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Map<Class<?>, String> services = new LinkedHashMap<>();
		for (String name : this.beans.getBeanNamesForAnnotation(ClusterExchange.class)) {
			if (!name.startsWith(ClusterClientsRegistrar.BEAN_NAME_PREFIX) && !ScopedProxyUtils.isScopedTarget(name)) {
				addInterfaces(name, this.beans.getType(name), services);
			}
		}
		services.forEach((type, name) -> export(type, this.beans.getBean(name)));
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

	private void export(Class<?> type, Object bean) {
		ServiceMethod.methods(type).forEach((method) -> {
			ServiceMethod service = new ServiceMethod(type, method, this.codecs);
			HandlerRegistration registration = service.returnsFlux() ? fluxRegistration(service, bean)
					: HandlerRegistration.of(service.handlerName(),
							(message) -> service.encodeReturnValue(service.invoke(bean, message)), Arguments.class);
			this.messenger.handle(registration.withConcurrency(this.concurrency));
		});
	}

	/** The same handler opens a flux and handles the requests for it. */
	private HandlerRegistration fluxRegistration(ServiceMethod service, Object bean) {
		FluxServer server = fluxServer();
		return HandlerRegistration.of(service.handlerName(), (message) -> (message.payload() instanceof Arguments)
				? server.open(service.invoke(bean, message), message, service::encodeElement) : server.handle(message),
				Arguments.class, String.class);
	}

	private FluxServer fluxServer() {
		FluxServer server = this.fluxServer;
		if (server == null) {
			server = new FluxServer(this.cluster, this.maxPayloadBytes / 2);
			this.fluxServer = server;
		}
		return server;
	}

	@Override
	public void destroy() {
		if (this.fluxServer != null) {
			this.fluxServer.close();
		}
	}

}
