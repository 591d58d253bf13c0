package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.clusterboot.routing.RoutingStrategy;

/**
 * Declares an exchange interface, through which a member calls a bean on another member,
 * as {@code @HttpExchange} does for HTTP.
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
 * Every member with a bean that implements the interface answers its calls.
 * {@link ImportClusterServices @ImportClusterServices} adds a client bean that calls
 * these members. Attributes of a method override those of the interface.
 * <p>
 * An exchange method can return its answer, an {@code Optional}, a
 * {@code CompletableFuture}, a {@code Mono} or a {@code Flux}. Arguments and answers may
 * be null. A {@code Mono} or {@code Flux} makes a new call for each subscription. The
 * implementation's {@code Flux} produces elements in advance: up to 128 if the caller
 * requests one at a time, and more if the caller requests batches.
 * <p>
 * The implementation's {@code Flux} is cancelled if the caller cancels its subscription,
 * or if the caller's member is removed or is silent for 30 s.
 * <p>
 * An exchange method cannot take or return a {@code Resource} or an {@code InputStream},
 * and cannot take a publisher such as a {@code Flux} as an argument. With such a method,
 * the application does not start. Use a {@code byte[]} instead, or return large content
 * in pieces as a {@code Flux<byte[]>}.
 * <p>
 * If the implementation throws an exception that the method declares, a blocking call
 * throws a copy with the same message and the same fields, but without the cause. If no
 * such copy can be made, the call throws a
 * {@link io.clusterboot.messaging.HandlerFailedException HandlerFailedException}. These
 * rules apply:
 * <ul>
 * <li>The exception's class must be concrete, and needs a constructor that takes only a
 * {@code String}. That constructor may put text around its argument, and may be called
 * several times.</li>
 * <li>Each field is serialized like an argument, and its deserialized value must equal
 * the original. That holds for strings, numbers, enums, records and lists of them. The
 * interface must declare the exception on both members, and each field that the class has
 * on the caller's member must also exist on the other member.</li>
 * <li>The message and the serialized fields can have up to about 8,000 bytes
 * together.</li>
 * <li>An exception whose class is not declared itself arrives as the closest declared
 * superclass of which a copy can be made. The exception keeps its own class if a declared
 * sealed class permits that class. A superclass is not used if the subclass overrides one
 * of its methods, other than the methods of {@code Throwable}.</li>
 * <li>Any other exception arrives as a {@code HandlerFailedException}, including one that
 * only {@code throws Exception} or {@code throws RuntimeException} covers. A future, a
 * {@code Mono} and a {@code Flux} fail with a {@code HandlerFailedException} even for a
 * declared exception.</li>
 * </ul>
 * <p>
 * The interface can inherit its methods from a generic interface, but must fix the type
 * arguments. So annotate {@code Parcels extends Store<Parcel, Long>}, and not
 * {@code Store<T, K>} itself. A wildcard or an unresolved type variable is read from JSON
 * as its bound, so {@code List<? extends Parcel>} is read as {@code List<Parcel>}. If a
 * parameter or an answer has a type that cannot be deserialized, such as an interface
 * that is not sealed, a member logs a warning when it creates the implementation or the
 * client. This check does not cover the fields inside your classes.
 * <p>
 * In Kotlin, an exchange method can be a {@code suspend} function, or return a
 * {@code Flow}:
 * <ul>
 * <li>The implementation of a {@code suspend} function runs in
 * {@code Dispatchers.Unconfined}, so wrap blocking work in
 * {@code withContext(Dispatchers.IO)}.</li>
 * <li>To receive an exception of your own class from a {@code suspend} function, declare
 * it with {@code @Throws} on the interface's method.</li>
 * <li>A call does not block the caller's thread, unless the call waits for room in a
 * queue because of {@code clusterboot.messaging.when-full=block}.</li>
 * <li>If the calling coroutine is cancelled or the call times out, the implementation's
 * coroutine is cancelled too, at the latest 5 s after the timeout.</li>
 * <li>The caller gets the elements of a {@code Flow} as they are produced, and the
 * implementation produces some elements in advance, as with a {@code Flux}. The elements
 * must not be null.</li>
 * </ul>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface ClusterExchange {

	/**
	 * The name by which members identify the interface or the method. The name must be
	 * the same on all members.
	 * @return the name; by default the simple name of the interface, or the name of the
	 * method with the types of its parameters
	 */
	String value() default "";

	/**
	 * The role of the members that get the calls.
	 * @return the role; by default all members with an implementation get calls
	 */
	String role() default "";

	/**
	 * How a member is chosen for a call.
	 * @return a single strategy; by default {@link RoutingStrategy#ROUND_ROBIN}
	 */
	RoutingStrategy[] strategy() default {};

	/**
	 * The name of a router in {@code clusterboot.routers}. The router's settings choose
	 * the member, in place of a role and a strategy. The router's {@code handler} is
	 * ignored. Do not combine this attribute with {@link #role()} or {@link #strategy()}
	 * in one annotation.
	 * <p>
	 * If a member is lost before it answers, only {@linkplain #idempotent() idempotent}
	 * calls are retried. The router's {@code retries} is the number of further members to
	 * try. If that property is 0, up to two further members are tried.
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
	 * idempotent call is retried on another member.
	 * @return true or false; false by default
	 */
	boolean[] idempotent() default {};

	/**
	 * Whether calls go to the one started instance of a bean that has
	 * {@link OnOneMember @OnOneMember} on its class. Calls then wait while the bean moves
	 * to another member, and their default timeout is at least 15 s.
	 * <p>
	 * If the bean's owner shuts down or goes on standby, the call of {@code stop()} is
	 * delayed until each running call has ended or timed out. An open {@code Flux} is
	 * cancelled, and fails with an {@code UndeliveredException}.
	 * <p>
	 * With {@code true}, the application does not start if the implementation lacks
	 * {@code @OnOneMember}. With {@code false}, calls can reach the bean on any member,
	 * whether or not it is started there.
	 * @return true or false. By default, calls can reach the bean on any member, and the
	 * start fails if the implementation has {@code @OnOneMember}
	 */
	boolean[] singleton() default {};

}
