/**
 * Measures the time and memory that the starter adds to a web application.
 */
@NullMarked
package io.clusterboot.benchmarks.start;

import org.jspecify.annotations.NullMarked;
