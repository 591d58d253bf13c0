/**
 * A lock, a cache, an entity, workers and a rate limit, which the profile {@code tour}
 * adds.
 */
@NullMarked
package io.clusterboot.sample.tour;

import org.jspecify.annotations.NullMarked;
