package io.clusterboot.internal.entities;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

import io.clusterboot.internal.messaging.Arguments;
import org.jspecify.annotations.Nullable;

/** A method of a type of entities, as its host runs it. */
public interface EntityMethod {

	/** Decodes the arguments. A failure does not affect the instance. */
	@Nullable Object[] decode(Arguments arguments);

	/**
	 * Invokes the method.
	 * @return the result, or a {@link CompletionStage} of it, which is cancelled if the
	 * shard is lost
	 */
	@Nullable Object invoke(Object entity, @Nullable Object[] arguments) throws Exception;

	/** Runs a call, or the activation that it causes, in the context of its caller. */
	default @Nullable Object inContext(EntityCall call, Callable<@Nullable Object> work) throws Exception {
		return work.call();
	}

	/** Encodes a result. A failure does not affect the instance. */
	byte[] encode(Object result);

	/** Whether a failure is part of the contract, so that the instance stays. */
	boolean declares(Throwable failure);

	/** Returns the class of a failure, or the declared one by which callers know it. */
	default Class<?> knownClass(Throwable failure) {
		return failure.getClass();
	}

	/** Returns what a caller needs to recreate a failure. */
	default Map<String, String> describe(Throwable failure) {
		return Map.of();
	}

	/** Whether it returns a stage, which presumably waits for the calls that it makes. */
	boolean isAsynchronous();

}
