/**
 * Carries {@link io.clusterboot.spring.ClusterWide @ClusterWide} application events to
 * the other members. All types share one topic, which keeps their order.
 * <p>
 * {@code ClusterWideEvents} connects the application context to the topic. At the start,
 * it reads each {@code ListenerSignature}, and {@code EventTypeFinder} derives the types
 * that this member receives. {@code EventTypes} checks, names and converts them.
 * {@code UnknownTypes} decides whether an event of another type is a gap.
 * {@code AfterCommit} holds an event back until its transaction commits, and
 * {@code ListenerContexts} calls the listeners of a received one.
 */
@NullMarked
package io.clusterboot.internal.spring.events;

import org.jspecify.annotations.NullMarked;
