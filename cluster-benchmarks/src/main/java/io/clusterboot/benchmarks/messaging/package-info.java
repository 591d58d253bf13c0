/**
 * Measures messages between two nodes, for this build and another one.
 */
@NullMarked
package io.clusterboot.benchmarks.messaging;

import org.jspecify.annotations.NullMarked;
