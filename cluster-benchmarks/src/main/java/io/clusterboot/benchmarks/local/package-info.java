/**
 * Processes, ports and members on this machine, which several commands need.
 */
@NullMarked
package io.clusterboot.benchmarks.local;

import org.jspecify.annotations.NullMarked;
