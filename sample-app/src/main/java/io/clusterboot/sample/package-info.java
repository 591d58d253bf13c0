/**
 * A sample application whose processes form a cluster.
 */
@NullMarked
package io.clusterboot.sample;

import org.jspecify.annotations.NullMarked;
