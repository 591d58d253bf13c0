package io.clusterboot.internal.spring.websocket;

import java.util.Map;

import io.clusterboot.InvalidSettingException;
import jakarta.servlet.http.HttpServletRequest;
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

	SocketEndpoints(LoginSockets sockets) {
		this.sockets = sockets;
	}

	/** Returns whether the application has an endpoint. */
	boolean connect(ApplicationContext context) {
		boolean found = false;
		for (HandlerMapping candidate : context.getBeansOfType(HandlerMapping.class).values()) {
			if (candidate instanceof SimpleUrlHandlerMapping mapping) {
				for (Map.Entry<String, ?> entry : mapping.getUrlMap().entrySet()) {
					String path = entry.getKey();
					Object handler = entry.getValue();
					if (handler instanceof WebSocketHttpRequestHandler || handler instanceof SockJsHttpRequestHandler) {
						String absolute = path.startsWith("/") ? path : "/" + path;
						mapping.unregisterHandler(absolute);
						mapping.registerHandler(absolute, copy(handler));
						found = true;
					}
				}
			}
		}
		return found;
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
		throw new InvalidSettingException(LoginSockets.PROPERTY,
				"a logout cannot close the sockets of the customized endpoint " + handler
						+ ". Use Spring's own request handler, or close them yourself and set " + LoginSockets.PROPERTY
						+ "=false");
	}

	@Override
	public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			Map<String, Object> attributes) {
		HttpServletRequest servlet = ((ServletServerHttpRequest) request).getServletRequest();
		long readAt = (servlet.getAttribute(LogoutFilter.STARTED) instanceof Long started) ? started
				: System.nanoTime();
		HttpSession session = servlet.getSession(false);
		if (session != null) {
			attributes.put(LOGIN, new Handshake(Login.of(session), readAt));
		}
		return true;
	}

	@Override
	public void afterHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
			@Nullable Exception failure) {
	}

	private record Handshake(Login login, long readAt) {
	}

	private final class Reporting extends WebSocketHandlerDecorator {

		Reporting(WebSocketHandler handler) {
			super(handler);
		}

		@Override
		public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
			if (socket.getAttributes().remove(LOGIN) instanceof Handshake handshake) {
				SocketEndpoints.this.sockets.add(socket, handshake.login(), handshake.readAt());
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
