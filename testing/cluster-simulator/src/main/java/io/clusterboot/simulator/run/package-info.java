/**
 * Runs a schedule on a simulated cluster, checks the expectations and measures the
 * reaction. Start with {@code Simulation}.
 */
@NullMarked
package io.clusterboot.simulator.run;

import org.jspecify.annotations.NullMarked;
