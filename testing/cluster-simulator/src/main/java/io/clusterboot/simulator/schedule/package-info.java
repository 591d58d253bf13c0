/**
 * Schedules: faults and expectations as data, read from and written to YAML. Start with
 * {@code Schedule}. {@code FaultFormat} and {@code ExpectationFormat} register new kinds.
 * This package does not depend on the simulated cluster.
 */
@NullMarked
package io.clusterboot.simulator.schedule;

import org.jspecify.annotations.NullMarked;
