/**
 * The annotations and templates with which a Spring application uses the cluster.
 * <p>
 * For messages between members, start with {@link io.clusterboot.spring.ClusterTemplate}
 * and {@link io.clusterboot.spring.ClusterListener @ClusterListener}.
 * {@code @ClusterExchange} lets you call another member through an interface, and
 * {@code @ClusterWide} sends an application event to all members. {@code @OnOneMember}
 * runs a job or a bean on one member, and {@code @ClusterEntity} keeps one object for
 * each id.
 */
@NullMarked
package io.clusterboot.spring;

import org.jspecify.annotations.NullMarked;
