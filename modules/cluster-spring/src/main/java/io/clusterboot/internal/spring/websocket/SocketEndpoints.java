package io.clusterboot.internal.spring.websocket;

import java.util.Map;

import io.clusterboot.InvalidSettingException;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.WebSocketHandlerDecorator;
import org.springframework.web.socket.server.HandshakeInterceptor;
import org.springframework.web.socket.server.support.WebSocketHttpRequestHandler;
import org.springframework.web.socket.sockjs.support.SockJsHttpRequestHandler;
import org.springframework.web.socket.sockjs.transport.TransportHandlingSockJsService;

/**
 * Reports each socket that has an HTTP session to {@link LoginSockets}. Spring has no
 * hook for all endpoints, so this replaces their request handlers with decorated copies.
 */
final class SocketEndpoints implements HandshakeInterceptor {

	private static final String LOGIN = Login.class.getName();

	private final LoginSockets sockets;

	private boolean found;

	SocketEndpoints(LoginSockets sockets) {
		this.sockets = sockets;
	}

	void connect(ApplicationContext context) {
		for (HandlerMapping candidate : context.getBeansOfType(HandlerMapping.class).values()) {
			if (candidate instanceof SimpleUrlHandlerMapping mapping) {
				mapping.getUrlMap().forEach((path, handler) -> {
					if (handler instanceof WebSocketHttpRequestHandler || handler instanceof SockJsHttpRequestHandler) {
						String absolute = path.startsWith("/") ? path : "/" + path;
						mapping.unregisterHandler(absolute);
						mapping.registerHandler(absolute, copy(handler));
						this.found = true;
					}
				});
			}
		}
		if (!this.found) {
			throw new InvalidSettingException(LoginSockets.PROPERTY,
					"needs an endpoint of @EnableWebSocketMessageBroker or @EnableWebSocket");
		}
	}

	private Object copy(Object handler) {
		if (handler instanceof WebSocketHttpRequestHandler plain
				&& plain.getClass() == WebSocketHttpRequestHandler.class) {
			WebSocketHttpRequestHandler copy = new WebSocketHttpRequestHandler(
					new Reporting(plain.getWebSocketHandler()), plain.getHandshakeHandler());
			copy.setHandshakeInterceptors(plain.getHandshakeInterceptors());
			copy.getHandshakeInterceptors().add(this);
			return copy;
		}
		if (handler instanceof SockJsHttpRequestHandler sockJs && sockJs.getClass() == SockJsHttpRequestHandler.class
				&& sockJs.getSockJsService() instanceof TransportHandlingSockJsService service) {
			service.getHandshakeInterceptors().add(this);
			return new SockJsHttpRequestHandler(service, new Reporting(sockJs.getWebSocketHandler()));
		}
		throw new InvalidSettingException(LoginSockets.PROPERTY, "cannot watch the customized endpoint " + handler);
	}

	@Override
	public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			Map<String, Object> attributes) {
		HttpSession session = ((ServletServerHttpRequest) request).getServletRequest().getSession(false);
		if (session != null) {
			String id = session.getId();
			attributes.put(LOGIN, new Login(id, Login.hashOf(id), session.getAttribute(Login.USER) != null));
		}
		return true;
	}

	@Override
	public void afterHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			@Nullable Exception failure) {
	}

	private final class Reporting extends WebSocketHandlerDecorator {

		Reporting(WebSocketHandler handler) {
			super(handler);
		}

		@Override
		public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
			if (socket.getAttributes().remove(LOGIN) instanceof Login login) {
				SocketEndpoints.this.sockets.add(socket, login);
			}
			super.afterConnectionEstablished(socket);
		}

		/** Tomcat still passes on the messages of a client that ignores the close. */
		@Override
		public void handleMessage(WebSocketSession socket, WebSocketMessage<?> message) throws Exception {
			if (socket.isOpen()) {
				super.handleMessage(socket, message);
			}
		}

		@Override
		public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) throws Exception {
			SocketEndpoints.this.sockets.remove(socket);
			super.afterConnectionClosed(socket, status);
		}

	}

}
