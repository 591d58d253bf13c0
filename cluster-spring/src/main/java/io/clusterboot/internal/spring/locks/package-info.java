/**
 * Connects the locks of the cluster with the start and the transactions of Spring.
 */
@NullMarked
package io.clusterboot.internal.spring.locks;

import org.jspecify.annotations.NullMarked;
