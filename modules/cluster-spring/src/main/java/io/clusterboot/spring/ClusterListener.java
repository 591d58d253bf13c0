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
 * missing, the attributes {@code required} and {@code defaultValue} of its
 * {@code @Header} apply.
 * <p>
 * The answer to an ask is the return value, or the result of the returned future. If the
 * method throws an exception, the ask fails. Several methods may handle the same name if
 * the types of their payloads differ. A bean can inherit its listeners from a generic
 * class.
 * <p>
 * The method can be a {@code suspend} function of Kotlin. Such a function occupies its
 * thread until it ends, even while it is suspended, so raise {@link #concurrency()} if
 * the function stays suspended for a long time.
 * <p>
 * These rules apply if the bean of a listener, or the implementation of an exchange
 * interface, is not an ordinary Spring singleton:
 * <ul>
 * <li>A lazy bean is created by its first message, but the implementation of an exchange
 * interface is created at the start.</li>
 * <li>In the refresh scope, or in a scope of your own, each message goes to the current
 * instance. If the scope is not active on the listener's thread, the message fails.</li>
 * <li>If an instance of a prototype bean is created while the application starts, as it
 * is for an exchange interface, that instance gets all messages. If no instance is
 * created then, or if the bean has a scoped proxy, each message gets a new instance.</li>
 * <li>With the scope {@code request}, {@code session}, {@code websocket}, {@code job} or
 * {@code step}, the application does not start.</li>
 * </ul>
 * If a bean is not created at the start, Cluster Boot looks for its listeners in the
 * return type of its {@code @Bean} method. So declare the class that has the listeners as
 * the return type. If you declare an interface that lacks them, the listeners get no
 * messages.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ClusterListener {

	/**
	 * The name of the handler. The value may contain placeholders.
	 * @return the name
	 */
	String value();

	/**
	 * How many messages are handled at the same time, as a number or a placeholder. With
	 * 1, messages are handled in the order in which each sender sent them. If the method
	 * returns a future, the next message can start as soon as the method has returned,
	 * without waiting for the future. If several methods handle the same name, the
	 * highest value applies to all of them.
	 * @return the concurrency; by default
	 * {@code clusterboot.messaging.listener.concurrency}
	 */
	String concurrency() default "";

}
