/**
 * Contact points in DNS.
 */
@NullMarked
package io.clusterboot.internal.stores.dns;

import org.jspecify.annotations.NullMarked;
