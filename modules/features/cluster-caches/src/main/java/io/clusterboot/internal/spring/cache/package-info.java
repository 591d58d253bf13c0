/**
 * Invalidation of Spring's caches on all members. Each member keeps its own values, and
 * only keys travel. A load that began before an invalidation must not store its value
 * after it, and a member that may have missed an invalidation must not trust its values.
 * <p>
 * In reading order: {@code CacheManagerPostProcessor} makes each cache manager return a
 * {@code CacheView}, which tells loads from writes by the {@code CacheCall} and the
 * {@code Misses}, and finds the {@code Origin} of a value. {@code SharedCache} applies a
 * change here and on the others, with {@code PendingChanges}, {@code PossibleChanges},
 * {@code Comparisons} and {@code ForeignKeys}, also if a {@code NativeWatch} reports it.
 * {@code CoveredCache} holds the rules of staleness, with {@code StalenessBound},
 * {@code Reviews} and {@code AgeLimit}. What it rejects becomes {@code KeptValues}.
 * {@code ClusterCaches} sends and receives each {@code CacheMessage}.
 * {@code CacheCoverageCheck} fails the start if a cache cannot be covered. Add a provider
 * to {@code CacheProviders}.
 */
@NullMarked
package io.clusterboot.internal.spring.cache;

import org.jspecify.annotations.NullMarked;
