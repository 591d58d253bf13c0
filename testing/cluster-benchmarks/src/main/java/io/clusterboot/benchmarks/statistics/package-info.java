/**
 * Statistics that several benchmarks use.
 */
@NullMarked
package io.clusterboot.benchmarks.statistics;

import org.jspecify.annotations.NullMarked;
