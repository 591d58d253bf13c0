package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.clusterboot.entities.EntityDeadlines;
import io.clusterboot.entities.EntityLifecycle;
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
 * {@link EntityLifecycle} to learn the id.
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
	 * The time without calls after which an instance is passivated, such as {@code 30s}.
	 * It may contain placeholders.
	 * @return the timeout
	 */
	String idleTimeout() default "2m";

	/**
	 * The time after which a call is interrupted, such as {@code 30s}. Until then it is
	 * not reported as slow. It may contain placeholders.
	 * @return the time; by default {@code clusterboot.watchdog.max-call-time}
	 */
	String maxCallTime() default "";

	/**
	 * The {@link EntityDeadlines} bean that names the entities to activate, so that their
	 * stored deadlines fire without a call.
	 * @return the name of the bean; by default only a call activates an entity
	 */
	String deadlines() default "";

	/**
	 * The {@link io.clusterboot.entities.EntityIds} bean that lists the entities that are
	 * always on. Each has an instance without any call, and is passivated when it leaves
	 * the list.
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
	 * @return the number; by default the {@code @Transactional} runs of all types share
	 * three quarters of their connection pool, and only
	 * {@code clusterboot.entities.concurrency} limits the others
	 */
	String concurrentRuns() default "";

}
