/**
 * The overlay network: which members observe each other.
 */
@NullMarked
package io.clusterboot.internal.overlay;

import org.jspecify.annotations.NullMarked;
