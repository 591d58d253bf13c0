/**
 * Runs the protocol of rate limits on a real node.
 */
@NullMarked
package io.clusterboot.internal.bucket4j;

import org.jspecify.annotations.NullMarked;
