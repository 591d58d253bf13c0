/**
 * Annotations and templates for messages between members. Start with
 * {@link io.clusterboot.spring.ClusterTemplate} and
 * {@link io.clusterboot.spring.ClusterListener @ClusterListener}.
 */
@NullMarked
package io.clusterboot.spring;

import org.jspecify.annotations.NullMarked;
