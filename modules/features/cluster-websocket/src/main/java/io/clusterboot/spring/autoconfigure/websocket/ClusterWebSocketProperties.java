package io.clusterboot.spring.autoconfigure.websocket;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for WebSockets on several members.
 *
 * @param destinations Patterns of STOMP destinations, such as '/topic/**'. A message to
 * such a destination reaches the browsers on all members with the same application name,
 * and not only the browsers that are connected to the sending member.
 * @param closeOnLogout Whether all members close the WebSockets of an HTTP session when
 * Spring Session ends that session. By default, the members close the WebSockets only at
 * a logout. With 'true', the members also close them when the session expires or ends in
 * any other way. With 'false', the members never close them.
 * @param sessionCheckInterval Time between two checks that the HTTP session of an open
 * WebSocket still exists. Applies only with 'clusterboot.websocket.close-on-logout=true'.
 * If a session expires, or a member misses a logout, the WebSocket stays open until the
 * next check.
 */
@ConfigurationProperties("clusterboot.websocket")
public record ClusterWebSocketProperties(@DefaultValue List<String> destinations, @Nullable Boolean closeOnLogout,
		@DefaultValue("30s") Duration sessionCheckInterval) {

	@ConstructorBinding
	public ClusterWebSocketProperties {
	}

	/**
	 * Creates properties that close sockets only at a logout.
	 * @param destinations the patterns of the destinations
	 */
	public ClusterWebSocketProperties(List<String> destinations) {
		this(destinations, null, Duration.ofSeconds(30));
	}

}
