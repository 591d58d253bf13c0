/**
 * Measures rate limits with Bucket4j.
 */
@NullMarked
package io.clusterboot.benchmarks.limits;

import org.jspecify.annotations.NullMarked;
