package com.example.portal;

import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.logout.SecurityContextLogoutHandler;
import org.springframework.security.web.authentication.session.SessionFixationProtectionStrategy;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.config.annotation.web.http.EnableJdbcHttpSession;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.handler.TextWebSocketHandler;
import org.springframework.web.socket.server.support.HttpSessionHandshakeInterceptor;

/** An application with logins, sessions in a database, and each kind of socket. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableWebSecurity
@EnableJdbcHttpSession
@EnableWebSocket
@EnableWebSocketMessageBroker
@RestController
class Portal implements WebSocketConfigurer, WebSocketMessageBrokerConfigurer {

	/** The reads of the repository that the checks of sockets have completed. */
	final AtomicInteger checks = new AtomicInteger();

	final Queue<String> received = new ConcurrentLinkedQueue<>();

	/** The message with which the checks fail, or null. */
	volatile String failure;

	@Autowired
	private ObjectProvider<JdbcIndexedSessionRepository> sessions;

	@Override
	public void registerStompEndpoints(StompEndpointRegistry registry) {
		registry.addEndpoint("/stomp");
		registry.addEndpoint("/sockjs").withSockJS();
	}

	@Override
	public void configureMessageBroker(MessageBrokerRegistry registry) {
		registry.enableSimpleBroker("/topic");
	}

	@Override
	public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
		registry.addHandler(new TextWebSocketHandler() {

			@Override
			protected void handleTextMessage(WebSocketSession socket, TextMessage message) throws IOException {
				Portal.this.received.add(message.getPayload());
				socket.sendMessage(new TextMessage("attributes " + socket.getAttributes()));
			}

		}, "plain");
		registry.addHandler(new TextWebSocketHandler(), "overtaken")
			.addInterceptors(new HttpSessionHandshakeInterceptor() {

				@Override
				public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response,
						WebSocketHandler handler, Map<String, Object> attributes) {
					String id = ((ServletServerHttpRequest) request).getServletRequest().getSession().getId();
					Portal.this.sessions.getObject().deleteById(id);
					return true;
				}

			});
	}

	@Bean
	SecurityFilterChain logins(HttpSecurity http) {
		return http.csrf((csrf) -> csrf.disable())
			.userDetailsService((name) -> User.withUsername(name).password("{noop}secret").build())
			.formLogin(Customizer.withDefaults())
			.build();
	}

	@PostMapping("/visit")
	void visit(HttpSession session) {
		session.setAttribute("visited", true);
	}

	@PostMapping("/invalidate")
	void invalidate(HttpSession session) {
		session.invalidate();
	}

	/** What a login does with {@code sessionFixation().migrateSession()}. */
	@PostMapping("/migrate")
	void migrate(Authentication user, HttpServletRequest request, HttpServletResponse response) {
		new SessionFixationProtectionStrategy().onAuthentication(user, request, response);
	}

	@PostMapping("/forget")
	void logOutAndKeepTheSession(Authentication user, HttpServletRequest request, HttpServletResponse response) {
		SecurityContextLogoutHandler logout = new SecurityContextLogoutHandler();
		logout.setInvalidateHttpSession(false);
		logout.logout(request, response, user);
	}

	@PostMapping("/farewell")
	void logOutWithAMessage(HttpServletRequest request) {
		request.getSession().invalidate();
		request.getSession().setAttribute("message", "Goodbye");
	}

	@Bean
	TransactionTemplate springSessionTransactionOperations(DataSource database) {
		return new TransactionTemplate(new JdbcTransactionManager(database)) {

			@Override
			public <T> T execute(TransactionCallback<T> action) {
				boolean check = Thread.currentThread().getName().startsWith("cluster-message-");
				String failure = Portal.this.failure;
				if (check && failure != null) {
					throw new DataAccessResourceFailureException(failure);
				}
				T result = super.execute(action);
				Portal.this.checks.addAndGet(check ? 1 : 0);
				return result;
			}

		};
	}

}
