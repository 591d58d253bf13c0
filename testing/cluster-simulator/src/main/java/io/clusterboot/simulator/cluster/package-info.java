/**
 * A simulated cluster: nodes that run the real protocol, and the network between them, in
 * one thread under virtual time. Start with {@code SimulatedCluster}.
 */
@NullMarked
package io.clusterboot.simulator.cluster;

import org.jspecify.annotations.NullMarked;
