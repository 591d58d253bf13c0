/**
 * Finds out which promises do not hold on this node. Each feature adds its
 * {@link io.clusterboot.internal.health.Problem problems} to
 * {@link io.clusterboot.internal.health.Problems}. The
 * {@link io.clusterboot.internal.health.Watchdog} adds dead threads, and work that
 * {@code LongWork} finds slow or stuck. {@code Callability} names the members to which no
 * message gets through, and {@code KeyDelay} states for how long keys wait.
 */
@NullMarked
package io.clusterboot.internal.health;

import org.jspecify.annotations.NullMarked;
