/**
 * Auto-configuration for the invalidation of caches on all members.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.cache;

import org.jspecify.annotations.NullMarked;
