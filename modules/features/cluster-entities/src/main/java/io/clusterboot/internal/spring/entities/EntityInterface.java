package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.GenericTypes;
import io.clusterboot.internal.spring.messaging.ServiceMethod;
import io.clusterboot.messaging.MessageNames;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.util.ReflectionUtils;

/** The rules for the interface of an entity, which its callers and its hosts share. */
final class EntityInterface {

	/** The interfaces whose methods start or end an instance. */
	static final List<Class<?>> LIFECYCLES = List.of(EntityLifecycle.class, InitializingBean.class,
			DisposableBean.class, AutoCloseable.class);

	private EntityInterface() {
	}

	static boolean canBeProxied(Class<?> type) {
		return type.isInterface() && !type.isSealed() && !type.isAnnotation();
	}

	/**
	 * Checks an interface, apart from the types of its methods.
	 * @throws InvalidEntityException if no entity can have it
	 */
	static void check(Class<?> type) {
		if (!canBeProxied(type)) {
			throw new InvalidEntityException(type, "is not an interface that a proxy can implement",
					"Use an interface that is not sealed, in @ClusterEntity and in ClusterEntities.get");
		}
		for (Class<?> lifecycle : LIFECYCLES) {
			if (lifecycle.isAssignableFrom(type)) {
				throw new InvalidEntityException(type,
						"exposes the methods of " + lifecycle.getSimpleName() + " to its callers",
						"Let only the class implement " + lifecycle.getSimpleName());
			}
		}
		MailboxBypasses.check(type, false);
		checkName(type);
	}

	static void checkName(Class<?> type) {
		try {
			EntityType.checkName(MessageNames.of(type));
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidEntityException(type, "has no valid name. " + ex.getMessage(),
					"Give it another one with @MessageName");
		}
	}

	/**
	 * Returns the methods that run at the host.
	 * @throws InvalidEntityException if one of them cannot
	 */
	static Collection<Operation> operations(Class<?> type, Codecs codecs) {
		Map<String, Operation> byName = new HashMap<>();
		for (Method method : ServiceMethod.methods(type)) {
			if (ReflectionUtils.isObjectMethod(method)) {
				continue;
			}
			ServiceMethod service = read(type, method, codecs);
			String name = service.nameIn(MessageNames.of(type));
			if (byName.put(name, new Operation(name, method, service, styleOf(type, method, service))) != null) {
				throw new InvalidEntityException(type, "has two methods with the name " + name + " on the wire",
						"Rename one of them");
			}
		}
		return byName.values();
	}

	private static ServiceMethod read(Class<?> type, Method method, Codecs codecs) {
		ServiceMethod service;
		try {
			service = new ServiceMethod(type, method, codecs);
		}
		catch (IllegalStateException ex) {
			throw new InvalidEntityException(type, "has a method that cannot be called. " + ex.getMessage(),
					"Change " + method.getName() + "(). An entity takes and returns only values, and no streams");
		}
		if (service.hasRoutingKey()) {
			throw new InvalidEntityException(type, "has a @RoutingKey in " + method.getName() + "()",
					"Remove it, as the id chooses the member");
		}
		return service;
	}

	private static Style styleOf(Class<?> type, Method method, ServiceMethod service) {
		Class<?> returned = GenericTypes.erase(GenericTypes.resolve(method.getGenericReturnType(), type));
		if (returned == CompletableFuture.class || returned == CompletionStage.class) {
			return Style.FUTURE;
		}
		if (service.returnType().isStream() || Future.class.isAssignableFrom(returned)
				|| CompletionStage.class.isAssignableFrom(returned)) {
			throw new InvalidEntityException(type,
					"returns a stream or an unsupported future from " + method.getName() + "()",
					"Return a value such as a List, a CompletableFuture or a Mono");
		}
		if (service.isSuspending()) {
			return Style.SUSPEND;
		}
		return returned.getName().equals("reactor.core.publisher.Mono") ? Style.MONO : Style.BLOCKING;
	}

	/** How a method delivers its result. */
	enum Style {

		BLOCKING, FUTURE, MONO, SUSPEND

	}

	/** A method that runs at the host, with its name on the wire. */
	record Operation(String name, Method method, ServiceMethod service, Style style) {
	}

}
