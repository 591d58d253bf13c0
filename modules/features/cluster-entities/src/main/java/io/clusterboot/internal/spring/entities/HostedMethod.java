package io.clusterboot.internal.spring.entities;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

import io.clusterboot.internal.entities.EntityCall;
import io.clusterboot.internal.entities.EntityMethod;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.spring.entities.EntityInterface.Operation;
import io.clusterboot.internal.spring.entities.EntityInterface.Style;
import io.clusterboot.internal.spring.messaging.Coroutines;
import io.clusterboot.internal.spring.messaging.Invocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

import org.springframework.util.ReflectionUtils;

/** Invokes a method on the instances of an entity, through their proxies. */
record HostedMethod(Operation operation, CallerContext context, Notices notices) implements EntityMethod {

	HostedMethod {
		ReflectionUtils.makeAccessible(operation.method());
	}

	@Override
	public @Nullable Object[] decode(Arguments arguments) {
		return this.operation.service().decodeArguments(arguments);
	}

	@Override
	public @Nullable Object invoke(Object entity, @Nullable Object[] arguments) throws Exception {
		EntityBean instance = (EntityBean) entity;
		Invocation method = Invocation.of(this.operation.method(), instance.exposed);
		instance.enter(true, isAsynchronous());
		try {
			Object answer = switch (this.operation.style()) {
				case BLOCKING, FUTURE -> this.operation.service().returnType().toAnswer(method.invoke(arguments));
				case MONO -> ReactiveTurns.subscribe(this.context, method.invoke(arguments));
				case SUSPEND -> ReactiveTurns.subscribe(this.context, Coroutines.toMono(method, arguments));
			};
			// a minimal stage cannot be asked whether it is done
			return (answer instanceof CompletionStage<?> stage) ? stage.toCompletableFuture() : answer;
		}
		finally {
			instance.leave();
		}
	}

	@Override
	public @Nullable Object inContext(EntityCall call, Callable<@Nullable Object> work) throws Exception {
		if (!call.context().keySet().equals(this.context.keys())) {
			this.notices.log(Level.WARN, "entities.context-differs", this.operation.name(),
					"Members list different context for entities: a caller of " + call.method() + " has "
							+ Printable.of(call.context().keySet().toString()) + ", and this host has "
							+ this.context.keys() + ". Only common keys travel. Align " + CallerContext.PROPERTY
							+ " on all members, or the entity may run without the caller's user or tenant",
					null);
		}
		return this.context.call(call.context(), work);
	}

	@Override
	public byte[] encode(Object result) {
		return this.operation.service().encodeValue(result);
	}

	@Override
	public boolean declares(Throwable failure) {
		return this.operation.service().exceptions().covers(failure);
	}

	@Override
	public Class<?> knownClass(Throwable failure) {
		return this.operation.service().exceptions().knownClass(failure);
	}

	@Override
	public Map<String, String> describe(Throwable failure) {
		return this.operation.service().exceptions().describe(failure);
	}

	@Override
	public boolean isAsynchronous() {
		return this.operation.style() != Style.BLOCKING;
	}

}
