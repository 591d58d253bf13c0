/**
 * Writes the tables and the chart of the manual from the raw results.
 */
@NullMarked
package io.clusterboot.benchmarks.report;

import org.jspecify.annotations.NullMarked;
