/**
 * Benchmarks of Cluster Boot and comparable systems.
 */
@NullMarked
package io.clusterboot.benchmarks;

import org.jspecify.annotations.NullMarked;
