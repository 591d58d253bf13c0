package io.clusterboot.spring;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;

/**
 * Provides references to {@link ClusterEntity entities}, wherever they are. Safe for use
 * by many threads.
 *
 * <pre class="code">
 * entities.get(Auction.class, "lot-12").bid(bid);
 * </pre>
 *
 * Entities start only after Spring has created all beans, so a blocking call from a
 * constructor or a {@code @PostConstruct} method fails during the start. Make the call
 * from an {@code ApplicationRunner}.
 * <p>
 * After a crash of all members, no entity runs until any old owner must have stopped.
 * Once the members know when this wait will end, a call whose timeout is too short for it
 * fails early. Keep trying, because the wait can end sooner.
 * <h2>Exceptions</h2>
 * <p>
 * The caller gets an exception of the entity as its own class only if the method of the
 * interface declares it:
 * <ul>
 * <li>If a method returns a future or a {@code Mono}, its {@code throws} clause also
 * covers the exception with which that fails. In Kotlin, declare exceptions with
 * {@code @Throws}.</li>
 * <li>To declare an unchecked exception, name its class. With only
 * {@code throws Exception} or {@code throws RuntimeException}, the caller gets a
 * {@link HandlerFailedException}, and the instance is discarded. But
 * {@code throws Exception} does declare all checked exceptions.</li>
 * <li>The caller gets a copy with the real message and fields, or else a
 * {@link HandlerFailedException}. {@link ClusterExchange @ClusterExchange} has the rules
 * for constructors, fields and subclasses. No copy can be made of a
 * {@code ConstraintViolationException}, so declare its superclass
 * {@code ValidationException}.</li>
 * <li>If an interceptor such as method validation refuses the call, the same rules apply
 * to its exception. The instance stays in any case, because none of its code has
 * run.</li>
 * <li>An exception in {@code activate} always discards the instance. A caller that waits
 * for it gets a {@link HandlerFailedException}, unless the interface declares exactly the
 * class of that exception.</li>
 * </ul>
 * <h2>The context of the caller</h2>
 * <p>
 * The property {@code clusterboot.entities.context} names the thread-local values that
 * travel with a call. Register the accessor of each with
 * {@code ContextRegistry.getInstance().registerThreadLocalAccessor(accessor)}, in
 * {@code main} or while a bean is created. The start fails if a name other than
 * {@code security} has no accessor by then. For {@code security}, the entity gets the
 * name of the {@code Authentication}, its authorities as text, and whether it is
 * anonymous or comes from remember-me.
 * <p>
 * Only code that runs for a caller sees the values:
 * <ul>
 * <li>A method of the interface sees those of its caller, and passes them on to the
 * entities that it calls. Its {@code Mono} or coroutine has them in the context of
 * Reactor.</li>
 * <li>An {@code activate} that a call causes sees those of this call. If it fails, as for
 * a user who may not load the data, only the waiting calls with the same values fail. The
 * others try a new activation.</li>
 * <li>If a failed call has discarded an instance with timers, the {@code activate} of its
 * successor sees the values of the failed call.</li>
 * <li>An {@code activate} that the {@code deadlines} or the {@code ids} cause sees none,
 * so take the tenant from the id.</li>
 * <li>A timer, a submitted task, a {@code @Scheduled} method and {@code passivate} see
 * none, even if a call has set the timer or submitted the task.</li>
 * <li>A callback such as {@code thenApply} on the future from another entity sees the
 * values only if your method itself returns a future that has not completed yet. A
 * callback on any other future, such as that of an HTTP client, sees none. Copy the
 * values into local variables before you register the callback.</li>
 * </ul>
 * <p>
 * For a method that returns a {@code Mono}, each value is taken from the context of
 * Reactor, or else from the thread that subscribes. If your chain starts with
 * thread-local values and may change threads before it calls the entity, end the chain
 * with {@code contextCapture()}.
 */
public interface ClusterEntities {

	/**
	 * Returns a reference to an entity, without contacting it. A reference is cheap, is
	 * safe for use by many threads, and remains valid when the entity moves. References
	 * are equal if their types and ids are.
	 * <p>
	 * A call runs at most once. It fails with an exception that the method declares, with
	 * a {@link HandlerFailedException} for any other exception of the entity, with an
	 * {@link UndeliveredException} if there is no answer, or with an
	 * {@code EntityCycleException}.
	 * <p>
	 * The calls from one thread to the same id start in their order, but their futures
	 * may complete in any order.
	 * <p>
	 * If you build a native image of an application that only calls an entity,
	 * ahead-of-time processing must find the interface in order to register its proxy.
	 * Write a class literal such as {@code Auction.class} in the bean that injects
	 * {@code ClusterEntities}, instead of passing the class in from elsewhere.
	 * @param type the interface of the entity
	 * @param id the id, with 1 to 255 characters
	 * @param <T> the type of the interface
	 * @return the reference
	 * @throws IllegalArgumentException if the id is not valid, or if no entity can have
	 * the interface
	 */
	<T> T get(Class<T> type, String id);

	/**
	 * Asks the members that run entities that are always on to read their
	 * {@linkplain ClusterEntity#ids list} at once. In a transaction, it asks after the
	 * commit or rollback. It does not wait, and a member that misses it reads the list at
	 * its next interval.
	 * @param type the class of the entity, or its interface
	 * @throws IllegalArgumentException if it is a class without {@code ids}
	 */
	default void refresh(Class<?> type) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement refresh");
	}

}
