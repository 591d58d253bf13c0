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
 * member.
 * <p>
 * One parameter takes the payload and can be annotated with {@link Payload @Payload}.
 * Other parameters take the sender ({@link io.clusterboot.NodeId NodeId}), a header
 * ({@link Header @Header}), all headers ({@link Headers @Headers}) or the whole
 * {@link io.clusterboot.messaging.IncomingMessage IncomingMessage}.
 * <p>
 * The answer to an ask is the return value, or the result of the returned future. If the
 * method throws an exception, the ask fails. Several methods may handle the same name if
 * the types of their payloads differ.
 * <p>
 * The method can be a {@code suspend} function of Kotlin. If its bean has a scope, each
 * message goes to the current instance.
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
