package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.clusterboot.messaging.MessageName;
import io.clusterboot.topics.TopicGapEvent;

import org.springframework.context.ApplicationEvent;

/**
 * Marks an application event that also reaches the listeners of all other members.
 *
 * <pre class="code">
 * &#64;ClusterWide
 * record PriceChanged(String symbol) {
 * }
 *
 * publisher.publishEvent(new PriceChanged("ACME"));
 * </pre>
 *
 * The listeners of this member receive the event as they would without the annotation. An
 * event that is published in a transaction is sent after the commit. Another member
 * receives the events of this member once and in order, or a {@link TopicGapEvent}.
 * <p>
 * The annotation also applies to the subtypes of the annotated type. The simple name of
 * the class, or its {@link MessageName}, must be unique among the events. The class must
 * not extend {@link ApplicationEvent} or have type parameters.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface ClusterWide {

}
