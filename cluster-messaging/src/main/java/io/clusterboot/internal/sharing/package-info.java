/**
 * Carries what a member knows about itself to the member that an operator asks.
 */
@NullMarked
package io.clusterboot.internal.sharing;

import org.jspecify.annotations.NullMarked;
