/**
 * Auto-configuration that publishes the ports of web and gRPC servers, and withdraws them
 * at shutdown.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.ports;

import org.jspecify.annotations.NullMarked;
