/**
 * Finds the nodes outside the group of this node, to join them or to report a split.
 * {@code ContactPointLookup} looks them up, and {@code DatabaseGate} admits only those
 * that prove the same database. {@link io.clusterboot.internal.splits.SplitWatch} reports
 * those that stay outside, by the rules of {@code Outsiders}, and {@code LateWrites}
 * notifies the members of a write on such a node.
 */
@NullMarked
package io.clusterboot.internal.splits;

import org.jspecify.annotations.NullMarked;
