/**
 * Invalidation of Hibernate's second-level and query caches on all members. Only the
 * names of regions and tables travel.
 * <p>
 * In reading order: {@code HibernatePostProcessor} and {@code RegionFactoryContributor}
 * install the {@code SharedRegionFactory}. {@code RegionStorage} and
 * {@code TableTimestamps} hold the rules, and {@code SessionChanges} sends.
 * {@code RegionCheck} reports what is covered.
 */
@NullMarked
package io.clusterboot.internal.spring.cache.hibernate;

import org.jspecify.annotations.NullMarked;
