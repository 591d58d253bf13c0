/**
 * Finds the address of a node that has no configured host, and watches over it.
 */
@NullMarked
package io.clusterboot.internal.spring.membership.address;

import org.jspecify.annotations.NullMarked;
