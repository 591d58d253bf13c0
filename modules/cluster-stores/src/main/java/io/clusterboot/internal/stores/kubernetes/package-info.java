/**
 * Pods as contact points, and a Kubernetes Lease as the witness.
 */
@NullMarked
package io.clusterboot.internal.stores.kubernetes;

import org.jspecify.annotations.NullMarked;
