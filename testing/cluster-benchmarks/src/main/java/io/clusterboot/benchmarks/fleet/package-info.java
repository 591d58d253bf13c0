/**
 * Measures replicas of a web application that are many, idle or short of processor time.
 * {@link io.clusterboot.benchmarks.fleet.FleetCommand} runs each of the
 * {@code Situations} on a new {@code Fleet}, and judges it from outside: by
 * {@code Requests}, and by the {@code Journal} that the replicas write.
 */
@NullMarked
package io.clusterboot.benchmarks.fleet;

import org.jspecify.annotations.NullMarked;
