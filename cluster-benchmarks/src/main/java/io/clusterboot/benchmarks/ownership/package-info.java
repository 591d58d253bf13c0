/**
 * Measures locks.
 */
@NullMarked
package io.clusterboot.benchmarks.ownership;

import org.jspecify.annotations.NullMarked;
