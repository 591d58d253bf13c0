/**
 * Compares the membership of Cluster Boot with those of Pekko and ScaleCube.
 * <p>
 * {@code MembershipCommand} decides what runs when. A {@code Trial} takes the times of
 * one system in a JVM of its own, through the interface {@code Node}. An
 * {@code IdleCluster} has one {@code NodeProcess} for each node. Each of the two runs in
 * a {@code NetworkNamespace}, and each result is a {@code Sample} of a {@code Figure}.
 */
@NullMarked
package io.clusterboot.benchmarks.membership;

import org.jspecify.annotations.NullMarked;
