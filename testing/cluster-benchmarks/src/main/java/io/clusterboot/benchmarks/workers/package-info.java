/**
 * Measures entities that are always on. {@code WorkersCommand} starts {@code Replicas},
 * whose processes host either many idle {@code Devices} or the partitions of an
 * {@code Outbox}.
 */
@NullMarked
package io.clusterboot.benchmarks.workers;

import org.jspecify.annotations.NullMarked;
