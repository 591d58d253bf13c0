/**
 * Connects the locks of the cluster with the start of the application.
 */
@NullMarked
package io.clusterboot.internal.spring.locks;

import org.jspecify.annotations.NullMarked;
