package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;

/**
 * Marks a method of a bean as the handler of messages that other members send to this
 * member, with a {@link ClusterTemplate} or a {@link ClusterRouter}. To call another
 * member through an interface, which is the usual way, use
 * {@link ClusterExchange @ClusterExchange}.
 * <p>
 * One parameter takes the payload and can be annotated with {@link Payload @Payload}.
 * Other parameters take the sender ({@link io.clusterboot.NodeId NodeId}), a header
 * ({@link Header @Header}), all headers ({@link Headers @Headers}) or the whole
 * {@link io.clusterboot.messaging.IncomingMessage IncomingMessage}. If a header is
 * missing, the attributes {@code required} and {@code defaultValue} of its annotation
 * apply.
 * <p>
 * The answer to an ask is the return value, or the result of the returned future. If the
 * method throws an exception, the ask fails. Several methods may handle the same name if
 * the types of their payloads differ. A bean can inherit its listeners from a generic
 * class.
 * <p>
 * The method can be a {@code suspend} function of Kotlin. It occupies its thread until it
 * ends, even while it is suspended, so raise {@link #concurrency()} if it suspends for
 * long.
 * <p>
 * These rules apply to a listener, or the implementation of a service, whose bean is not
 * an ordinary singleton:
 * <ul>
 * <li>A lazy bean is created by its first message, but the implementation of a service is
 * created at the start.</li>
 * <li>In the refresh scope, or in a scope of your own, each message goes to the current
 * instance. If the scope is not active on the thread of the listener, the message
 * fails.</li>
 * <li>If the start of the application has created an instance of a prototype, as it does
 * for a service, that instance gets all messages. Otherwise, or behind a scoped proxy,
 * each message gets a new instance.</li>
 * <li>With the scope {@code request}, {@code session}, {@code websocket}, {@code job} or
 * {@code step}, the application does not start.</li>
 * </ul>
 * If a bean is not created at the start, its listeners are looked for on the return type
 * of its {@code @Bean} method. Declare as that type the class that has them, and not an
 * interface that lacks them, or they get no messages.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ClusterListener {

	/**
	 * The name of the handler. It may contain placeholders.
	 * @return the name
	 */
	String value();

	/**
	 * How many messages are handled at the same time, as a number or a placeholder. With
	 * 1, messages are handled in the order in which each sender sent them. A method that
	 * returns a future counts as done when it returns. If several methods have the same
	 * name, the highest value applies to all of them.
	 * @return the concurrency; by default
	 * {@code clusterboot.messaging.listener.concurrency}
	 */
	String concurrency() default "";

}
