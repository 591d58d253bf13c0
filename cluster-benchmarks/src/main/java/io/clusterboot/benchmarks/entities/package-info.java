/**
 * Measures entities: their calls next to a service and to Hazelcast, and their memory.
 */
@NullMarked
package io.clusterboot.benchmarks.entities;

import org.jspecify.annotations.NullMarked;
