package io.clusterboot.internal.spring.entities;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.entities.CallChain;
import io.clusterboot.internal.entities.CallChain.Frame;
import io.clusterboot.internal.entities.EntityCall;
import io.clusterboot.internal.entities.EntityKey;
import io.clusterboot.internal.messaging.Answers;
import io.clusterboot.internal.messaging.BlockedCaller;
import io.clusterboot.internal.spring.entities.EntityInterface.Operation;
import io.clusterboot.internal.spring.messaging.Coroutines;
import io.clusterboot.internal.spring.messaging.ServiceMethod;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/** Sends the calls of one method, and turns their answers into its return type. */
record CalledMethod(Operation operation, ServiceMethod service, EntityNode node) {

	@Nullable Object invoke(EntityKey entity, @Nullable Object[] arguments) throws Throwable {
		return switch (this.operation.style()) {
			case BLOCKING -> await(entity, arguments);
			case FUTURE -> start(entity, arguments, this.node.context.capture());
			case MONO -> ReactiveTurns.defer(this.node.context, (values) -> start(entity, arguments, values));
			case SUSPEND ->
				Coroutines.await(ReactiveTurns.defer(this.node.context, (values) -> start(entity, arguments, values)),
						this.service, arguments);
		};
	}

	private @Nullable Object await(EntityKey entity, @Nullable Object[] arguments) throws Throwable {
		if (this.node.needsCurrentThread()) {
			throw new UndeliveredException(Reason.NO_ROUTEE, entity
					+ " was not called: entities start after all beans are created, on the thread that would wait for this call. Call it from an ApplicationRunner or later",
					false);
		}
		try {
			Map<String, String> context = this.node.context.encode(this.node.context.capture());
			Object answer = this.service.decodeAnswer(Answers.await(send(entity, arguments, context, true)));
			return this.service.returnType().toReturnValue(() -> CompletableFuture.completedFuture(answer));
		}
		catch (HandlerFailedException | UndeliveredException ex) {
			throw translate(ex, HeldConnections.onCurrentThread());
		}
	}

	/** The callbacks belong to the current turn only if that lasts beyond its method. */
	private CompletableFuture<@Nullable Object> start(EntityKey entity, @Nullable Object[] arguments,
			Map<String, Object> values) {
		Frame current = CallChain.frame();
		Frame frame = (current != null && current.asynchronous()) ? current : null;
		Map<String, String> context = this.node.context.encode(values);
		boolean holdsConnection = HeldConnections.onCurrentThread();
		// outside that turn, other callers may share the future
		return MappedFuture.of(send(entity, arguments, context, false), this.service::decodeAnswer,
				(failure) -> translate(failure, holdsConnection), frame, (callbacks) -> this.node.context
					.call((frame != null && frame.turn().isRunning()) ? context : Map.of(), callbacks));
	}

	private Throwable translate(Throwable failure, boolean holdsConnection) {
		Throwable declared = (failure instanceof HandlerFailedException thrown)
				? this.service.exceptions().recreate(thrown) : failure;
		Throwable known = holdsConnection ? HeldConnections.explain(declared) : declared;
		return (known instanceof HandlerFailedException remote && this.node.context.hasSecurity())
				? CallerIdentity.atCaller(remote) : known;
	}

	private CompletableFuture<byte @Nullable []> send(EntityKey entity, @Nullable Object[] arguments,
			Map<String, String> context, boolean blocking) {
		EntityCall call = new EntityCall(entity, this.operation.name(), this.service.encodeArguments(arguments),
				CallChain.current(blocking), context);
		return blocking ? BlockedCaller.ask(() -> this.node.runtime().call(call)) : this.node.runtime().call(call);
	}

}
