/**
 * Carries STOMP messages between the simple brokers of the members.
 * {@link io.clusterboot.internal.spring.websocket.BrokerBridge} sends and receives them,
 * {@code SharedDestinations} selects them, and {@code BrokerMessageFormat} encodes them.
 * {@code SessionExchange} shares the sessions that {@code ClusterUserRegistry} shows.
 * {@code LoginSockets} closes the sockets of an HTTP session that has ended.
 */
@NullMarked
package io.clusterboot.internal.spring.websocket;

import org.jspecify.annotations.NullMarked;
