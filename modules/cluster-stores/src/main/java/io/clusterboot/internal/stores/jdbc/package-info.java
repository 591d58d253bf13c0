/**
 * The witness and the contact points in a database that all nodes share.
 */
@NullMarked
package io.clusterboot.internal.stores.jdbc;

import org.jspecify.annotations.NullMarked;
