/**
 * Where {@code ClusterTasks} and {@code TaskConfigurer} meet, so that their packages have
 * no cycle.
 */
@NullMarked
package io.clusterboot.internal.spring.ownership.tasks;

import org.jspecify.annotations.NullMarked;
