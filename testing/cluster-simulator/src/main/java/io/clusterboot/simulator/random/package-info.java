/**
 * Random schedules, and the reduction of those that fail.
 */
@NullMarked
package io.clusterboot.simulator.random;

import org.jspecify.annotations.NullMarked;
