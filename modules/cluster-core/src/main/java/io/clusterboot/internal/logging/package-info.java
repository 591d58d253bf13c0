/**
 * The loggers of the cluster.
 */
@NullMarked
package io.clusterboot.internal.logging;

import org.jspecify.annotations.NullMarked;
