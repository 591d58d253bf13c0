/**
 * Lets a STOMP message reach the browsers of all members, although each simple broker
 * knows only its own sockets.
 * <p>
 * {@code BrokerBridge} sends and receives the messages, {@code SharedDestinations}
 * selects them, and {@code BrokerMessageFormat} encodes them. {@code SessionExchange}
 * shares the sessions that {@code ClusterUserRegistry} shows. {@code LoginSockets} closes
 * the sockets of an HTTP session that has ended, {@code SocketEndpoints} reports them to
 * it, and {@code LogoutFilter} notices a logout.
 */
@NullMarked
package io.clusterboot.internal.spring.websocket;

import org.jspecify.annotations.NullMarked;
