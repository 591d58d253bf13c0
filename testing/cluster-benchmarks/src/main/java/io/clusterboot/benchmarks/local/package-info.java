/**
 * What several commands need: processes, ports and members on this machine.
 */
@NullMarked
package io.clusterboot.benchmarks.local;

import org.jspecify.annotations.NullMarked;
