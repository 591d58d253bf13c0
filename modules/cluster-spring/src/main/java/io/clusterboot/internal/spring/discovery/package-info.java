/**
 * Shows the members as service instances of Spring Cloud, so that a client can call a
 * role or an application by its name without a registry.
 * <p>
 * {@code ClusterServiceInstances} derives the instances from the members, by the rules of
 * {@code ServiceDirectory}. {@code ClusterDiscoveryClient} and
 * {@code ClusterReactiveDiscoveryClient} return them. {@code DiscoveryHeartbeatPublisher}
 * announces a change, before which {@code LoadBalancerCacheEviction} clears the cache of
 * the load balancer. {@code ClusterRegistration} is the instance of this node, which
 * {@code ClusterServiceRegistry} takes out of service.
 */
@NullMarked
package io.clusterboot.internal.spring.discovery;

import org.jspecify.annotations.NullMarked;
