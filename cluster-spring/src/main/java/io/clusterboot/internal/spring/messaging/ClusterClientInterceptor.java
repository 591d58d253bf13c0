package io.clusterboot.internal.spring.messaging;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.Router.AskRequest;
import io.clusterboot.spring.ClusterExchange;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;

/**
 * {@link MethodInterceptor} that sends the calls of a
 * {@link ClusterExchange @ClusterExchange} interface to another member.
 */
final class ClusterClientInterceptor implements MethodInterceptor {

	private final Class<?> type;

	private final Function<Method, Route> routeFactory;

	private final Map<Method, Route> routes = new ConcurrentHashMap<>();

	/**
	 * Creates the routes of all methods in advance, so that invalid annotations fail when
	 * the client is created.
	 */
	ClusterClientInterceptor(Class<?> type, Function<Method, Route> routeFactory) {
		this.type = type;
		this.routeFactory = routeFactory;
		ServiceMethod.methods(type).forEach((method) -> this.routes.put(method, routeFactory.apply(method)));
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = invocation.getMethod();
		if (AopUtils.isToStringMethod(method)) {
			return "Cluster client " + this.type.getSimpleName();
		}
		@Nullable Object[] arguments = invocation.getArguments();
		if (method.isDefault() && invocation instanceof ProxyMethodInvocation call) {
			Class<?> declaring = method.getDeclaringClass();
			return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup())
				.unreflectSpecial(method, declaring)
				.bindTo(call.getProxy())
				.invokeWithArguments(arguments);
		}
		Route route = this.routes.computeIfAbsent(method, this.routeFactory);
		if (route.method.returnsFlux()) {
			return route.flux(arguments);
		}
		try {
			return route.method.returnType().toReturnValue(() -> route.ask(arguments));
		}
		catch (HandlerFailedException ex) {
			throw route.method.declaredException(ex);
		}
	}

	/**
	 * The router for the calls of a method, and their options.
	 *
	 * @param method the method
	 * @param router chooses the member
	 * @param messenger sends further messages to this member
	 * @param timeout how long a call may take
	 * @param idempotent whether a call may safely run twice
	 */
	record Route(ServiceMethod method, Router router, MessageSender messenger, Duration timeout, boolean idempotent) {

		private CompletableFuture<@Nullable Object> ask(@Nullable Object[] arguments) {
			CompletableFuture<byte @Nullable []> answer = ask(arguments, byte[].class);
			return answer.thenApply(this.method::decodeAnswer);
		}

		private Object flux(@Nullable Object[] arguments) {
			return FluxClient.create(this.messenger, this.method.handlerName(), this.timeout,
					() -> ask(arguments, Arguments.class), this.method::decodeElement);
		}

		private <T> CompletableFuture<@Nullable T> ask(@Nullable Object[] arguments, Class<T> answer) {
			return this.router.ask(new AskRequest<>(this.method.encodeArguments(arguments), Map.of(),
					this.method.routingKey(arguments), answer, this.timeout, this.idempotent));
		}

	}

}
