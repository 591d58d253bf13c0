/**
 * Measures what the invalidation across members adds to a hit of a cache.
 */
@NullMarked
package io.clusterboot.benchmarks.cache;

import org.jspecify.annotations.NullMarked;
