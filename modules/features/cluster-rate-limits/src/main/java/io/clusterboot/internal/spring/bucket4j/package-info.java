/**
 * Stores the buckets of Bucket4j in the cluster, whose protocol knows commands and states
 * only as bytes.
 * <p>
 * {@code BucketProxies} is the {@code ProxyManager} of the application, and sends each
 * command to the owner of its bucket. There, {@code Bucket4jRules} run it. Both use the
 * {@code Bucket4jFormat}.
 * <p>
 * {@code ChangedLimits} watches the limits that callers pass. {@code GatewayLimiters}
 * gives each limit of Spring Cloud Gateway its own buckets, and {@code RouteVersions}
 * lets them follow a change.
 */
@NullMarked
package io.clusterboot.internal.spring.bucket4j;

import org.jspecify.annotations.NullMarked;
