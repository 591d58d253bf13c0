/**
 * Runs a node with threads, a clock and a network.
 * {@link io.clusterboot.internal.runtime.ClusterRuntime} is the entry point, and connects
 * the engine with the packages {@code publishing}, {@code history}, {@code splits} and
 * {@code health}. {@code EventLoop} drives the engine. {@code NodeSupervisor} performs
 * its outputs, and starts a new incarnation after a removal. {@code Leases} calls the
 * witness, {@code PendingCommands} completes the futures of commands, and
 * {@code Authority} tells other threads until when this node leads.
 */
@NullMarked
package io.clusterboot.internal.runtime;

import org.jspecify.annotations.NullMarked;
