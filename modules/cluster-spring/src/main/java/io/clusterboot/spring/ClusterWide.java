package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.clusterboot.messaging.MessageCodec;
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
 * event that is published in a transaction is sent after the commit. Each other member
 * receives this member's events once and in order. If a member may have missed an event,
 * it gets a {@link TopicGapEvent}, called a gap, instead.
 * <p>
 * The annotation also applies to the subtypes of the annotated type. The simple name of
 * the class, or its {@link MessageName}, must be unique among all events, including those
 * of other applications in the cluster. The class must not extend
 * {@link ApplicationEvent}, have type parameters, or be an inner class that is not
 * static.
 * <h2>Which types a member receives</h2>
 * <p>
 * A member can receive only the event classes that it has found at its start. A member
 * finds the classes that its listeners name, the permitted subtypes of such a class if it
 * is sealed, and the annotated types in the packages of your application. Add the package
 * of a library with {@code @AutoConfigurationPackage}. Publishing an event of a class
 * that was not found throws an exception if one of the application's listeners accepts
 * the event, because that listener would miss the event on the other members.
 * <p>
 * After ahead-of-time processing, a member searches your packages only if it has a
 * listener for such events at its start. Declare these listeners in beans, because a
 * listener that you add while the application runs can miss its events.
 * <p>
 * A member skips an event of a class that it does not know, and reports a gap. The member
 * reports no gap in three cases: the publisher did not find the class at its own start
 * either, the receiving member has no listener for any {@code @ClusterWide} event, or the
 * publisher has another {@code spring.application.name}. So give each application in a
 * cluster its own name. The events of one application then do not make the other
 * applications reload their state.
 * <h2>Transactions</h2>
 * <ul>
 * <li>If an event is too large or cannot be converted to JSON, {@code publishEvent}
 * throws an {@code UndeliveredException} at once, so your transaction rolls back. If you
 * catch that exception and commit, or if an {@code ErrorHandler} of the multicaster
 * catches it, the other members get a gap instead of the event.</li>
 * <li>If Spring does not know the outcome of a transaction, as when the commit itself
 * fails, the other members get a gap instead of that transaction's events.</li>
 * <li>If a listener that runs after a commit or a rollback calls a {@code @Transactional}
 * method, give that method the propagation {@code REQUIRES_NEW}. Otherwise the method
 * joins the transaction that has already ended, and the other members get a gap instead
 * of the events that the method publishes.</li>
 * <li>In a reactive transaction that is read-only, a plain {@code publishEvent} sends the
 * event at once.</li>
 * <li>If a reactive transaction with the propagation {@code NESTED} rolls back and its
 * outer transaction commits, the events of both transactions are sent, because Spring
 * does not report the nested rollback. Publish such events after the nested transaction
 * has succeeded.</li>
 * </ul>
 * <h2>Reactor and coroutines</h2>
 * <p>
 * A plain {@code publishEvent} sees a reactive transaction through Reactor's automatic
 * context propagation. If an application has a reactive transaction manager and a
 * {@code @ClusterWide} type, Cluster Boot enables this propagation for the whole JVM.
 * Such an application fails to start without {@code io.micrometer:context-propagation}.
 * <p>
 * A coroutine also needs Spring's {@code PropagationContextElement}, which a
 * {@code @Transactional} function gets automatically. The following transactions may be
 * invisible to the code that runs in them:
 * <ul>
 * <li>The transaction of a {@code TransactionalOperator}, if the application has
 * {@code kotlinx-coroutines-reactor}.</li>
 * <li>The transaction of a {@code suspend} function that returns a {@code Flow}.</li>
 * <li>The transaction of a pipeline that was assembled before the propagation was
 * enabled.</li>
 * </ul>
 * <p>
 * While such a transaction is open and not read-only, {@code publishEvent} throws an
 * {@link IllegalStateException} in all code that sees no transaction. To publish an event
 * that belongs to no transaction, use a reactive transaction with the propagation
 * {@code SUPPORTS}.
 * <h2>Content</h2>
 * <p>
 * If an event would arrive changed, {@code publishEvent} throws an
 * {@code UndeliveredException}. {@link MessageCodec} says which fields are sent. These
 * differences do not count as a change:
 * <ul>
 * <li>A private field without an accessor is lost, but {@code equals} ignores that field,
 * as it would ignore a cached value. The loss of a final field with a simple type, such
 * as an id, always counts as a change.</li>
 * <li>A collection arrives with the same elements in another collection class.</li>
 * <li>A Hibernate proxy arrives as an object of the entity class behind it.</li>
 * <li>An {@code Optional} or a {@code JsonNode} that is null arrives empty, or a getter
 * replaces null with a default.</li>
 * </ul>
 * <p>
 * Your own serializers for {@code String} and {@code BigDecimal} do not change what the
 * listeners receive. If a member cannot read many events in a row, it reports the first
 * gap at once, and then at most one gap every 3 s for each publisher.
 * <h2>Listeners, multicasters and parent contexts</h2>
 * <p>
 * A member never forwards an event that it has received. A listener that is
 * {@code @Async} or a Kotlin {@code suspend} function returns before its work is done, so
 * the meter {@code clusterboot.topic.failed} misses its failures.
 * <p>
 * If you declare an {@code applicationEventMulticaster} bean with an executor, that
 * executor runs the listeners of received events, so the order of the events is kept only
 * if the executor runs its tasks in order. Without an executor, received events go
 * directly to the listeners and bypass your multicaster. Spring Modulith therefore stores
 * an event in its publication registry only on the member that published it.
 * <p>
 * If your application has a hierarchy of application contexts, configure the cluster in
 * the root context. A parent of the cluster's context receives the events of other
 * members, but the events that its own beans publish stay local.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface ClusterWide {

}
