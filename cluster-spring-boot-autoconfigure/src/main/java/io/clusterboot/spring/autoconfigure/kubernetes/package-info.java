/**
 * Auto-configuration that uses the Kubernetes API for contact points and as the witness.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.kubernetes;

import org.jspecify.annotations.NullMarked;
