/**
 * The web application whose start is measured with and without the starter.
 */
@NullMarked
package io.clusterboot.benchmarks.application;

import org.jspecify.annotations.NullMarked;
