package io.clusterboot.spring;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;

/**
 * Provides references to {@link ClusterEntity entities}, whichever member runs them. Safe
 * for use by many threads.
 *
 * <pre class="code">
 * entities.get(Auction.class, "lot-12").bid(bid);
 * </pre>
 *
 * Entities start only after Spring has created all beans, so a blocking call from a
 * constructor or a {@code @PostConstruct} method fails during the start. Make the call
 * from an {@code ApplicationRunner}.
 * <p>
 * After a crash of all members, no entity runs until all former owners have certainly
 * stopped. Once the members know when this wait will end, a call fails early if it would
 * time out before then. Retry such a call, because the wait can end sooner than expected.
 * <h2>Exceptions</h2>
 * <p>
 * An exception that an entity throws reaches the caller with its own class only if the
 * interface's method declares it:
 * <ul>
 * <li>If a method returns a future or a {@code Mono}, its {@code throws} clause also
 * covers the exception with which the future or the {@code Mono} fails. In Kotlin,
 * declare exceptions with {@code @Throws}.</li>
 * <li>To declare an unchecked exception, name its class. With only
 * {@code throws Exception} or {@code throws RuntimeException}, the caller gets a
 * {@link HandlerFailedException}, and the instance is discarded. However,
 * {@code throws Exception} does declare all checked exceptions.</li>
 * <li>The caller gets a copy of the exception with the same message and fields. If no
 * such copy can be made, the caller gets a {@link HandlerFailedException}.
 * {@link ClusterExchange @ClusterExchange} has the rules for constructors, fields and
 * subclasses. No copy can be made of a {@code ConstraintViolationException}, so declare
 * its superclass {@code ValidationException}.</li>
 * <li>If an interceptor such as method validation refuses the call, the same rules apply
 * to the interceptor's exception. The instance is never discarded in this case, because
 * none of its code has run.</li>
 * <li>An exception in {@code activate} always discards the instance. A caller that waits
 * for the activation gets a {@link HandlerFailedException}, unless the interface declares
 * exactly the class of that exception.</li>
 * </ul>
 * <h2>The context of the caller</h2>
 * <p>
 * The property {@code clusterboot.entities.context} names the thread-local values that
 * travel with a call. Register the accessor of each value with
 * {@code ContextRegistry.getInstance().registerThreadLocalAccessor(accessor)}, in
 * {@code main} or while a bean is created. The start fails if a name other than
 * {@code security} has no accessor by then. For {@code security}, the entity gets the
 * name of the {@code Authentication}, its authorities as strings, and whether the
 * authentication is anonymous or comes from remember-me.
 * <p>
 * Only code that runs for a caller sees the values:
 * <ul>
 * <li>A method of the interface sees its caller's values, and passes them on to the
 * entities that it calls. The method's {@code Mono} or coroutine finds the values in its
 * Reactor context.</li>
 * <li>If a call causes an activation, {@code activate} sees the values of that call. If
 * {@code activate} fails, for example because the user may not load the data, only the
 * waiting calls with the same values fail. The other waiting calls try a new
 * activation.</li>
 * <li>If a failed call has discarded an instance with timers, the next instance's
 * {@code activate} sees the values of the failed call.</li>
 * <li>If the {@code deadlines} or {@code ids} bean causes an activation, {@code activate}
 * sees no values, so derive the tenant from the entity's id.</li>
 * <li>A timer, a submitted task, a {@code @Scheduled} method and {@code passivate} see no
 * values, even if a call has set the timer or submitted the task.</li>
 * <li>A callback such as {@code thenApply} on the future from another entity sees the
 * values only if your method itself returns a future that has not completed yet. A
 * callback on any other future, such as that of an HTTP client, sees no values. Copy the
 * values into local variables before you register the callback.</li>
 * </ul>
 * <p>
 * For a method that returns a {@code Mono}, each value is taken from the Reactor context,
 * or else from the thread that subscribes. If your chain starts with thread-local values
 * and may change threads before it calls the entity, end the chain with
 * {@code contextCapture()}.
 */
public interface ClusterEntities {

	/**
	 * Returns a reference to an entity, without contacting the entity. A reference is
	 * cheap, is safe for use by many threads, and remains valid when the entity moves.
	 * References are equal if they have the same type and id.
	 * <p>
	 * A call runs at most once. If the entity throws an exception that the method
	 * declares, the call fails with that exception. For any other exception of the
	 * entity, the call fails with a {@link HandlerFailedException}. A call that gets no
	 * answer fails with an {@link UndeliveredException}, and a call back to a waiting
	 * entity with an {@code EntityCycleException}.
	 * <p>
	 * The calls from one thread to the same id start in the order in which they were
	 * made, but their futures may complete in any order.
	 * <p>
	 * If you build a native image of an application that only calls an entity,
	 * ahead-of-time processing must find the interface in order to register its proxy.
	 * Write a class literal such as {@code Auction.class} in the bean that injects
	 * {@code ClusterEntities}, instead of passing the class in from elsewhere.
	 * @param type the interface of the entity
	 * @param id the id, with 1 to 255 characters
	 * @param <T> the type of the interface
	 * @return the reference
	 * @throws IllegalArgumentException if the id is not valid, or if the type is not a
	 * valid interface for an entity
	 */
	<T> T get(Class<T> type, String id);

	/**
	 * Asks the members that run an entity type to read its {@linkplain ClusterEntity#ids
	 * list of ids} at once. In a transaction, the request is sent after the commit or
	 * rollback. This method does not wait for the members. A member that misses the
	 * request reads the list at its next interval.
	 * @param type the class of the entity, or its interface
	 * @throws IllegalArgumentException if the type is a class without {@code ids}
	 */
	default void refresh(Class<?> type) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement refresh");
	}

}
