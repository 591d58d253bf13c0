package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.clusterboot.routing.RoutingStrategy;

/**
 * Declares a service that members of the cluster call on each other, as
 * {@code @HttpExchange} does for HTTP.
 *
 * <pre class="code">
 * &#064;ClusterExchange(role = "pricing", strategy = RoutingStrategy.CONSISTENT_HASH)
 * interface Prices {
 *
 *     &#064;ClusterExchange(idempotent = true)
 *     Quote price(&#064;RoutingKey String symbol);
 *
 * }
 * </pre>
 *
 * Every member that has a bean that implements the interface serves it.
 * {@link ImportClusterServices @ImportClusterServices} adds a client bean that calls
 * these members. Attributes of a method override those of the interface.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface ClusterExchange {

	/**
	 * The name of the service or method on the wire. It must be the same on all members.
	 * @return the name; by default the simple name of the interface, or the name of the
	 * method with the types of its parameters
	 */
	String value() default "";

	/**
	 * The role of the members that serve the interface.
	 * @return the role; by default all members serve it
	 */
	String role() default "";

	/**
	 * How a member is chosen for a call.
	 * @return a single strategy; by default {@link RoutingStrategy#ROUND_ROBIN}
	 */
	RoutingStrategy[] strategy() default {};

	/**
	 * The name of a router in {@code clusterboot.routers}. Its settings apply in place of
	 * a role and a strategy, except for its handler.
	 * @return the name; by default no router is used
	 */
	String router() default "";

	/**
	 * How long a call may take, such as {@code 500ms}.
	 * @return the timeout; by default {@code clusterboot.messaging.ask-timeout}
	 */
	String timeout() default "";

	/**
	 * Whether a call may safely run twice. If the member is lost before it answers, an
	 * idempotent call is made again on another member.
	 * @return true or false; false by default
	 */
	boolean[] idempotent() default {};

	/**
	 * Whether calls go to the one started instance of a bean that has
	 * {@link OnOneMember @OnOneMember} on its class. They then wait while it moves to
	 * another member, and their default timeout is at least 15 s.
	 * @return true or false. By default, calls reach the bean on each member, and one
	 * with {@code @OnOneMember} causes a warning
	 */
	boolean[] singleton() default {};

}
