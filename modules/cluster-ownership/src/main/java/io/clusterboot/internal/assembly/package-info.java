/**
 * Puts a node together, and takes it apart in one order. Spring's auto-configuration and
 * {@code ClusterNode} create the membership and the messenger from their own settings,
 * and leave the rest to this package.
 * <p>
 * Read {@link io.clusterboot.internal.feature.ShutdownStage} first. A new service belongs
 * in {@link io.clusterboot.internal.assembly.MessagingServices} if it needs only
 * messages, and in {@link io.clusterboot.internal.assembly.OwnershipServices} if it needs
 * a leader. There it adds its steps to the
 * {@link io.clusterboot.internal.assembly.ShutdownSequence}.
 */
@NullMarked
package io.clusterboot.internal.assembly;

import org.jspecify.annotations.NullMarked;
