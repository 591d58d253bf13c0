/**
 * What several commands need. A benchmark extends {@code Comparison}, and starts a
 * {@code Contender} for each system from the processes, servers and members here.
 */
@NullMarked
package io.clusterboot.benchmarks.local;

import org.jspecify.annotations.NullMarked;
