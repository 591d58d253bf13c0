package io.clusterboot.internal.spring.report;

import java.util.List;

/**
 * Finds WebSockets that outlast a logout, as Spring Session JDBC does not close them.
 *
 * @param closed whether the application lets the cluster close them
 */
public record LogoutCheck(boolean closed) implements ReplicaCheck {

	@Override
	public List<LocalItem> find(Inspection application) {
		if (this.closed || !application.has("org.springframework.session.jdbc.JdbcIndexedSessionRepository")
				|| !application.has("org.springframework.web.socket.server.support.WebSocketHandlerMapping")) {
			return List.of();
		}
		return List.of(new LocalItem("websocket-logout", "A WebSocket stays open after a logout.",
				"Set `clusterboot.websocket.close-on-logout=true`"));
	}

}
