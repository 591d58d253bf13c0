package io.clusterboot.entities;

import io.clusterboot.ClusterException;
import io.clusterboot.internal.logging.Printable;

/**
 * Thrown if an entity calls another entity that is waiting for it, or if more than 16
 * entities would wait for each other in a chain. The call that fails with this exception
 * was not sent. The message names the chain of calls.
 * <p>
 * Whether an entity B may call back the entity A that has called it depends on the return
 * types of the two methods:
 * <ul>
 * <li>If A calls a method of B that returns {@code void} or a value, A blocks, so B's
 * call fails with this exception.</li>
 * <li>If A's method returns {@code void} or a value, and does not wait for the future or
 * {@code Mono} of B's method, B's call runs after A's method has returned.</li>
 * <li>If A's method returns a future or a {@code Mono}, or suspends, B's call fails with
 * this exception. That holds whether A calls B directly, within its {@code Mono} or
 * coroutine, or in a callback of another entity's future.</li>
 * </ul>
 * <p>
 * If B does not catch the exception, B's instance is discarded, and B's caller gets this
 * exception too. To shorten a chain that is too long, let the first caller make the calls
 * one after the other.
 * <p>
 * These deadlocks are not detected, so their calls fail only after
 * {@code clusterboot.entities.timeout}:
 * <ul>
 * <li>A method that returns {@code void} or a value waits for another entity with
 * {@code join()} or {@code block()}, and that entity calls back.</li>
 * <li>An entity waits for a thread of your own, or for an exchange method on another
 * member, and that thread or method calls the entity.</li>
 * <li>Two entities call each other at the same moment, each for a different caller.</li>
 * </ul>
 */
public final class EntityCycleException extends ClusterException {

	/**
	 * Creates the exception.
	 * @param message the chain of calls, and what to do
	 */
	public EntityCycleException(String message) {
		super(Printable.of(message));
	}

}
