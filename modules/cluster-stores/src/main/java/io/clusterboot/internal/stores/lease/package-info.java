/**
 * What all witnesses have in common: the conditions under which a lease is written. A
 * store adds only how to read a lease and how to replace what it has read.
 */
@NullMarked
package io.clusterboot.internal.stores.lease;

import org.jspecify.annotations.NullMarked;
