/**
 * Auto-configuration for the invalidation of Hibernate's caches on all members.
 */
@NullMarked
package io.clusterboot.spring.autoconfigure.hibernate;

import org.jspecify.annotations.NullMarked;
