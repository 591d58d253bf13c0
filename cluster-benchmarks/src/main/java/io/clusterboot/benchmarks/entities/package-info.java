/**
 * Measures entities: their calls next to plain messages and to other systems, their
 * memory, and the effect of their shards on locks.
 */
@NullMarked
package io.clusterboot.benchmarks.entities;

import org.jspecify.annotations.NullMarked;
