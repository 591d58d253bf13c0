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
 * The first call of an id creates its instance, with injection and proxies like any other
 * bean. The class cannot be injected: call it through {@link ClusterEntities}. Implement
 * {@code EntityLifecycle} to learn the id.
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
 * A method of the interface returns nothing, a value, a {@code CompletableFuture}, a
 * {@code CompletionStage} or a {@code Mono}, or suspends. With a {@code Flux}, a Kotlin
 * {@code Flow}, another stream or another kind of {@code Future}, the application fails
 * to start. Return a {@code List}, or a {@code Mono} of one, instead.
 * <p>
 * The application also fails to start if the class is an event listener, a message
 * listener, a job or a controller, because Spring would call it without an id and during
 * other calls. It fails too if the class has {@code @Async}, or has {@code @Scheduled}
 * without {@link #ids}.
 * <p>
 * A caching annotation of Spring or JCache on the class, its methods or its interfaces
 * fails the start too, because all ids would share the cache. Keep the value in a field,
 * or cache it in another bean whose method takes the id.
 * <p>
 * A member runs up to 16 types of entities, and fails to start with more. Combine some
 * types, or spread them with {@link #role}.
 * <h2>Rollbacks</h2>
 * <p>
 * A rollback does not restore the fields. So each rollback during a call, a timer or a
 * scheduled run discards the instance when that work ends, whichever bean has begun the
 * transaction. If the fields do not mirror the database, say so with
 * {@link #mirrorsDatabase}.
 * <p>
 * A call may hand its transaction to another thread, as with an executor, {@code @Async}
 * or a reactive type. A transaction on another thread therefore counts too, if it begins
 * and rolls back while the call runs, even if the call has not caused it. It does not
 * count in these cases:
 * <ul>
 * <li>It is read-only.</li>
 * <li>It has begun on the thread of another entity's call.</li>
 * <li>It has begun on the thread of a servlet request, and the method of the entity
 * neither suspends nor returns a future or a {@code Mono}.</li>
 * </ul>
 * <p>
 * A reactive transaction that the call cancels, as with {@code timeout}, counts at once.
 * The timeout of a future cancels nothing, so its transaction may roll back when the next
 * call has used the fields. Let such a timeout fail the call with an exception that the
 * interface does not declare.
 * <p>
 * Cluster Boot sees the rollbacks of the transaction managers that are beans, or are in a
 * field of the entity, also inside a {@code TransactionTemplate}.
 * <h2>Retries</h2>
 * <p>
 * If {@code @Retryable} or another interceptor repeats a method after a rollback, the
 * next attempt runs on a new object whose {@code activate} has just run. It therefore
 * does not see the fields of the failed attempt.
 * <p>
 * An interceptor cannot repeat {@code activate}, {@code runTimer} or a method that
 * returns a {@code Mono} after a rollback: the second attempt fails with an
 * {@link IllegalStateException}. For {@code activate} and a {@code Mono}, retry at the
 * caller of the entity. For a timer, set it in {@code activate}, and let the
 * {@link #deadlines} return the id until the task has succeeded.
 * <h2>Security</h2>
 * <p>
 * A check that needs a user, such as {@code @PreAuthorize("hasRole('ADMIN')")}, fails the
 * start if {@code clusterboot.entities.context} does not list {@code security}. On a
 * method of {@code EntityLifecycle} or a {@code @Scheduled} method, such a check fails
 * the start in any case, because these methods can run without a caller.
 * <p>
 * If the code of the entity throws an {@code AccessDeniedException} itself, declare it in
 * the interface. Otherwise it discards the instance, like any other exception.
 * <h2>The application context</h2>
 * <p>
 * If Spring pauses or stops the context without closing it, its entities continue to
 * answer calls. Only those with {@link #ids} move to other members until the context
 * starts again.
 * <p>
 * With {@code clusterboot.enabled=false}, all entities run in the one process, whatever
 * their {@link #role}. At a shutdown, they then end before Spring waits for a pool with
 * {@code await-termination}, so a late call from its tasks fails.
 * <p>
 * Code that collects all beans, as with {@code getBeansOfType(Object.class)}, gets a
 * placeholder for each class of entities, whose methods throw an exception. In a native
 * image, such code must skip all beans that are not singletons, as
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
	 * {@link #ids} needs none, and its class then gives the name.
	 * @return an interface that the class implements
	 */
	Class<?> value() default void.class;

	/**
	 * The role of the members that run the entities. It may contain placeholders.
	 * @return the role; by default all members that have the class run them
	 */
	String role() default "";

	/**
	 * The time without calls and submitted tasks after which an instance is passivated,
	 * such as {@code 30s}. It may contain placeholders. It does not apply to an id that
	 * the {@link #ids} list.
	 * @return the timeout
	 */
	String idleTimeout() default "2m";

	/**
	 * The time after which a call is interrupted, such as {@code 30s}. Until then it is
	 * not reported as slow. It may contain placeholders. It also applies to a scheduled
	 * run, so set it if long runs are normal.
	 * @return the time; by default {@code clusterboot.watchdog.max-call-time}
	 */
	String maxCallTime() default "";

	/**
	 * Whether the fields hold a copy of what the entity's transactions write, so that a
	 * rollback makes them wrong. Set it to {@code false} if the fields exist only in
	 * memory, as a count of attempts does, or if your code changes them only after the
	 * commit. No rollback then discards the instance, and a retry sees the same fields.
	 * An exception that the interface does not declare still discards it.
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
	 * The {@code EntityIds} bean that lists the entities that are always on. Each has an
	 * instance without any call, and is passivated when it leaves the list.
	 * <p>
	 * If you call an id that is not listed, it gets an instance like an ordinary entity,
	 * which runs no {@code @Scheduled} method.
	 * <p>
	 * A {@code @Scheduled} method of the class runs for each listed id. Runs begin when
	 * the application has started. They use the threads of calls and not the
	 * {@code TaskScheduler}, and the {@code TaskDecorator} beans wrap them. At a
	 * shutdown, the ids move to another member. Without one, runs continue until the web
	 * server has finished, unless a scheduled entity depends on a lifecycle bean that
	 * stops earlier. The present run gets the same time as a job.
	 * <p>
	 * The method must take no arguments, and return only when its work has ended. The
	 * application fails to start if it is private or static, returns a future or a
	 * reactive type, names a {@code scheduler}, or has {@code @SchedulerLock} or
	 * {@code @OnEachMember}.
	 * <p>
	 * A {@code fixedRate} that is behind by several periods makes up for one run, whereas
	 * that of a job catches up for up to a minute.
	 * <p>
	 * An id cannot move during a run. If runs last longer than 10 s, a member that has
	 * joined may get its share of the ids late, because the move is given up and tried
	 * again later. For an id that is alone in its shard, that limit is 5 min.
	 * <p>
	 * If a rolling update adds this attribute, an id that is still on an old member runs
	 * only when it is called.
	 * @return the name of the bean; by default no entity is always on
	 */
	String ids() default "";

	/**
	 * How often each member reads the {@link #ids}, such as {@code 1m}. It may contain
	 * placeholders.
	 * @return the interval
	 * @see ClusterEntities#refresh
	 */
	String idsInterval() default "10s";

	/**
	 * How many runs of its {@code @Scheduled} methods take place at once on a member,
	 * such as {@code 4}. The others wait for their turn, and hold up no call. It may
	 * contain placeholders.
	 * <p>
	 * A cron run that still waits for its turn at a graceful move takes place on the next
	 * member. The log names the default limit at the start. That limit does not apply to
	 * a data source that routes to several pools.
	 * @return the number; by default the {@code @Transactional} runs of all types share
	 * three quarters of their connection pool, and only
	 * {@code clusterboot.entities.concurrency} limits the others
	 */
	String concurrentRuns() default "";

}
