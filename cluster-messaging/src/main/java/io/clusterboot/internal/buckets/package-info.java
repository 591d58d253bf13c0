/**
 * Runs the protocol of rate limits on a real node.
 */
@NullMarked
package io.clusterboot.internal.buckets;

import org.jspecify.annotations.NullMarked;
