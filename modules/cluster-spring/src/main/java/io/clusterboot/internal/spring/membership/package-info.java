/**
 * Ties a node to an application context: its lifecycle, its events and its SSL bundle.
 */
@NullMarked
package io.clusterboot.internal.spring.membership;

import org.jspecify.annotations.NullMarked;
