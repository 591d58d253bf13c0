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
 * such a destination reaches the browsers of all members with the same application name,
 * and not only those of the sender.
 * @param closeOnLogout Whether all members close the WebSockets of an HTTP session of
 * Spring Session when it ends. By default, they do so at a logout. With 'true', they also
 * do when it expires or ends in any other way, and with 'false' never.
 * @param sessionCheckInterval Time between two checks that the HTTP session of an open
 * WebSocket still exists, with 'clusterboot.websocket.close-on-logout=true'. If a session
 * expires, or a member misses a logout, the WebSocket stays open until the next check.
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
