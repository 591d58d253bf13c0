/**
 * The API for applications: {@link io.clusterboot.Cluster}, snapshots of its state, and
 * events. Packages below {@code io.clusterboot.internal} may change at any time.
 */
@NullMarked
package io.clusterboot;

import org.jspecify.annotations.NullMarked;
