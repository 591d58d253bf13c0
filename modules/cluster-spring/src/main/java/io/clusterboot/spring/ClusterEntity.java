package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.clusterboot.messaging.MessageName;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;

/**
 * Declares a component that has one instance for each id in the cluster. An instance
 * handles one call at a time.
 *
 * <pre class="code">
 * &#064;ClusterEntity(Auction.class)
 * class RunningAuction implements Auction, EntityLifecycle { ... }
 * </pre>
 *
 * The first call of an id creates its instance, with dependency injection and proxies
 * like any other bean. The class cannot be injected: call the entity through
 * {@link ClusterEntities}. Implement {@code EntityLifecycle} to learn the id.
 * <p>
 * With {@link #ids}, the entities are always on, and their {@code @Scheduled} methods run
 * like calls:
 *
 * <pre class="code">
 * &#064;ClusterEntity(ids = "partitions")
 * class OutboxPartition implements EntityLifecycle {
 *     &#064;Scheduled(fixedDelay = 100)
 *     void publish() { ... }
 * }
 * </pre>
 *
 * <h2>Methods</h2>
 * <p>
 * A method of the interface can return {@code void}, a value, a
 * {@code CompletableFuture}, a {@code CompletionStage} or a {@code Mono}, or be a
 * {@code suspend} function. If a method returns a {@code Flux}, a Kotlin {@code Flow},
 * another stream or another kind of {@code Future}, the application fails to start.
 * Return a {@code List}, or a {@code Mono} of a {@code List}, instead.
 * <p>
 * The application also fails to start if the class is an event listener, a message
 * listener, a job or a controller, because Spring would call the class without an id, and
 * concurrently with other calls. The start fails too if the class has {@code @Async}, or
 * has {@code @Scheduled} without {@link #ids}.
 * <p>
 * The start also fails if the class, one of its methods or one of its interfaces has a
 * caching annotation of Spring or JCache, because all ids would share the cache. Keep the
 * value in a field, or cache it in another bean whose method takes the id.
 * <p>
 * A member runs up to 16 entity types, and fails to start with more. Combine some types,
 * or spread them over different members with {@link #role}.
 * <h2>Rollbacks</h2>
 * <p>
 * A rollback does not restore an entity's fields. So if a transaction rolls back during a
 * call, a timer or a scheduled run, the instance is discarded when that work ends,
 * whichever bean has begun the transaction. If the fields do not mirror the database, set
 * {@link #mirrorsDatabase} to {@code false}.
 * <p>
 * A call may hand its transaction to another thread, as with an executor, {@code @Async}
 * or a reactive type. A transaction on another thread therefore also discards the
 * instance if that transaction begins and rolls back while the call runs, even if the
 * call has not caused it. Such a rollback is ignored in these cases:
 * <ul>
 * <li>The transaction is read-only.</li>
 * <li>The transaction has begun on the thread of another entity's call.</li>
 * <li>The transaction has begun on the thread of a servlet request, and the entity's
 * method neither suspends nor returns a future or a {@code Mono}.</li>
 * </ul>
 * <p>
 * If the call cancels a reactive transaction, for example with the operator
 * {@code timeout}, the transaction counts as rolled back at once. A future's timeout
 * cancels nothing, so the transaction behind that future may roll back only after the
 * next call has used the fields. Let such a timeout fail the call with an exception that
 * the interface does not declare.
 * <p>
 * Cluster Boot detects the rollbacks of each transaction manager that is a bean, or that
 * the entity holds in a field, either directly or inside a {@code TransactionTemplate}.
 * <h2>Retries</h2>
 * <p>
 * If {@code @Retryable} or another interceptor repeats a method after a rollback, the
 * next attempt runs on a new object whose {@code activate} has just run. That attempt
 * therefore does not see what the failed attempt has written to the fields.
 * <p>
 * An interceptor cannot repeat {@code activate}, {@code runTimer} or a method that
 * returns a {@code Mono} after a rollback: the second attempt fails with an
 * {@link IllegalStateException}. For {@code activate} and a {@code Mono}, retry in the
 * entity's caller. To retry a timer, set the timer in {@code activate}, and let the
 * {@link #deadlines} bean return the id until the task has succeeded.
 * <h2>Security</h2>
 * <p>
 * A check that needs a user, such as {@code @PreAuthorize("hasRole('ADMIN')")}, fails the
 * start if {@code clusterboot.entities.context} does not list {@code security}. On a
 * method of {@code EntityLifecycle} or a {@code @Scheduled} method, such a check always
 * fails the start, because these methods can run without a caller.
 * <p>
 * If the entity's own code throws an {@code AccessDeniedException}, declare that
 * exception in the interface. Otherwise it discards the instance, like any other
 * undeclared exception.
 * <h2>The application context</h2>
 * <p>
 * If Spring pauses or stops the application context without closing it, the member's
 * entities continue to answer calls. Only the entities with {@link #ids} move to other
 * members until the context starts again.
 * <p>
 * With {@code clusterboot.enabled=false}, all entities run in the local process, whatever
 * their {@link #role}. At a shutdown, the entities then end before Spring waits for a
 * thread pool with {@code await-termination}, so a late call from one of that pool's
 * tasks fails.
 * <p>
 * Code that collects all beans, as with {@code getBeansOfType(Object.class)}, gets a
 * placeholder for each entity class. The placeholder's methods throw an exception. In a
 * native image, such code must skip all beans that are not singletons, as
 * {@code getBeansOfType(type, false, true)} does.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Component
@Scope(BeanDefinition.SCOPE_PROTOTYPE)
public @interface ClusterEntity {

	/**
	 * The interface that callers use. Its simple name or its
	 * {@link MessageName @MessageName} identifies the type on all members. An entity with
	 * {@link #ids} needs no interface, and is then named after its class.
	 * @return an interface that the class implements
	 */
	Class<?> value() default void.class;

	/**
	 * The role of the members that run the entities. The value may contain placeholders.
	 * @return the role; by default all members that have the class run them
	 */
	String role() default "";

	/**
	 * The time without calls and submitted tasks after which an instance is passivated,
	 * such as {@code 30s}. The value may contain placeholders. The timeout does not apply
	 * to an id that the {@link #ids} bean lists.
	 * @return the timeout
	 */
	String idleTimeout() default "2m";

	/**
	 * The time after which a call is interrupted, such as {@code 30s}. A call is not
	 * reported as slow before this time. The value may contain placeholders. The limit
	 * also applies to scheduled runs, so set it if long runs are normal.
	 * @return the time; by default {@code clusterboot.watchdog.max-call-time}
	 */
	String maxCallTime() default "";

	/**
	 * Whether the fields hold a copy of what the entity's transactions write, so that a
	 * rollback makes them wrong. Set it to {@code false} if the fields exist only in
	 * memory, as a count of attempts does, or if your code changes them only after the
	 * commit. No rollback then discards the instance, and a retry sees the same fields.
	 * An exception that the interface does not declare still discards the instance.
	 * @return whether each rollback during a call discards the instance
	 */
	boolean mirrorsDatabase() default true;

	/**
	 * The {@code EntityDeadlines} bean that names the entities to activate, so that their
	 * stored deadlines fire without a call.
	 * @return the name of the bean; by default only a call activates an entity
	 */
	String deadlines() default "";

	/**
	 * The {@code EntityIds} bean that lists the entities that are always on. Each listed
	 * id has an instance even if it is never called. The instance is passivated when its
	 * id disappears from the list.
	 * <p>
	 * If you call an id that is not listed, that id gets an instance like an ordinary
	 * entity, but the instance runs no {@code @Scheduled} method.
	 * <p>
	 * A {@code @Scheduled} method of the class runs for each listed id. Runs begin when
	 * the application has started. Runs use the same threads as calls, not the
	 * {@code TaskScheduler}, and are wrapped by the {@code TaskDecorator} beans.
	 * <p>
	 * At a shutdown, the ids move to another member. If no other member can take them,
	 * runs continue until the web server has finished its requests, unless a scheduled
	 * entity depends on a lifecycle bean that stops earlier. A run that is in progress
	 * gets the same time to finish as a job's run.
	 * <p>
	 * A scheduled method must take no arguments, and must return only when its work has
	 * ended. The application fails to start if the method is private or static, returns a
	 * future or a reactive type, names a {@code scheduler}, or has {@code @SchedulerLock}
	 * or {@code @OnEachMember}.
	 * <p>
	 * If a method with a {@code fixedRate} is several periods behind, the entity makes up
	 * for only one missed run. In contrast, a job makes up for the missed runs of up to
	 * one minute.
	 * <p>
	 * An id cannot move during a run. If runs last longer than 10 s, a member that has
	 * joined may get its share of the ids late, because the move times out and is retried
	 * later. For an id that is alone in its shard, that limit is 5 min.
	 * <p>
	 * If a rolling update adds this attribute, an id that is still on an old member runs
	 * only when it is called.
	 * @return the name of the bean; by default no entity is always on
	 */
	String ids() default "";

	/**
	 * How often each member reads the list of {@link #ids}, such as {@code 1m}. The value
	 * may contain placeholders.
	 * @return the interval
	 * @see ClusterEntities#refresh
	 */
	String idsInterval() default "10s";

	/**
	 * How many runs of the type's {@code @Scheduled} methods a member executes at once,
	 * such as {@code 4}. Further runs wait for their turn, and do not delay any call
	 * meanwhile. The value may contain placeholders.
	 * <p>
	 * If a cron run is still waiting for its turn when its id is handed over gracefully,
	 * the run takes place on the next owner. A member logs the default limit when it
	 * starts. The default limit does not apply to a data source that routes to several
	 * pools.
	 * @return the number; by default the {@code @Transactional} runs of all types share
	 * three quarters of their connection pool, and only
	 * {@code clusterboot.entities.concurrency} limits all other runs
	 */
	String concurrentRuns() default "";

}
