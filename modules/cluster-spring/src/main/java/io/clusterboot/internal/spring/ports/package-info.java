/**
 * Publishes the ports of web and gRPC servers to the other members, and withdraws them at
 * shutdown.
 */
@NullMarked
package io.clusterboot.internal.spring.ports;

import org.jspecify.annotations.NullMarked;
