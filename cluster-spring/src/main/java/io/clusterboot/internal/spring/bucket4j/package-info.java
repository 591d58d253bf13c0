/**
 * Stores the buckets of Bucket4j in the cluster.
 */
@NullMarked
package io.clusterboot.internal.spring.bucket4j;

import org.jspecify.annotations.NullMarked;
