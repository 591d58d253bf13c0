/**
 * Auto-configuration that finds contact points in DNS and through beans.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.contactpoints;

import org.jspecify.annotations.NullMarked;
