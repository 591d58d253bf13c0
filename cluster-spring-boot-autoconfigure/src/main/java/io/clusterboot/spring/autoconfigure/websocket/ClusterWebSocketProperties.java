package io.clusterboot.spring.autoconfigure.websocket;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for WebSockets on several members.
 *
 * @param destinations Patterns of the STOMP destinations whose messages reach the
 * browsers of all members with the same application name.
 * @param closeOnLogout Whether all members close the WebSockets of an HTTP session of
 * Spring Session when it ends.
 * @param sessionCheckInterval Time between two checks of a WebSocket against the session
 * repository, which find an expired session and a missed logout.
 */
@ConfigurationProperties("clusterboot.websocket")
public record ClusterWebSocketProperties(@DefaultValue List<String> destinations,
		@DefaultValue("false") boolean closeOnLogout, @DefaultValue("30s") Duration sessionCheckInterval) {

	@ConstructorBinding
	public ClusterWebSocketProperties {
	}

	/**
	 * Creates properties that close no sockets.
	 * @param destinations the patterns of the destinations
	 */
	public ClusterWebSocketProperties(List<String> destinations) {
		this(destinations, false, Duration.ofSeconds(30));
	}

}
