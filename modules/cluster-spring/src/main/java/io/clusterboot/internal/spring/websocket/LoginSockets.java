package io.clusterboot.internal.spring.websocket;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;
import org.slf4j.event.Level;

import org.springframework.context.ApplicationContext;
import org.springframework.session.SessionRepository;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;

/**
 * Closes a socket when its {@link Login} has ended. The repository is the truth, and each
 * socket is checked against it regularly. A message with the hash of the session id only
 * makes this quick, so it may be lost.
 */
public final class LoginSockets {

	/** The property that switches this on. */
	public static final String PROPERTY = "clusterboot.websocket.close-on-logout";

	private static final CloseStatus ENDED = CloseStatus.POLICY_VIOLATION.withReason("The HTTP session has ended");

	/** Finds a logout during the handshake, once the handshake has saved its session. */
	private static final Duration FIRST_CHECK = Duration.ofSeconds(1);

	private final Map<WebSocketSession, Login> sockets = new ConcurrentHashMap<>();

	private final SessionRepository<?> repository;

	private final Duration interval;

	private final DefaultTopic<Object> topic;

	private final Executor closings;

	private final Executor checks;

	private LoginSockets(Duration interval, DefaultClusterTopics topics, ApplicationContext context) {
		if (interval.compareTo(FIRST_CHECK) < 0 || interval.compareTo(Duration.ofMinutes(10)) > 0) {
			throw new InvalidSettingException("clusterboot.websocket.session-check-interval",
					"must be between 1s and 10m");
		}
		this.repository = context.getBeanProvider(SessionRepository.class).getIfAvailable(() -> {
			throw new InvalidSettingException(PROPERTY, "needs a SessionRepository of Spring Session");
		});
		this.interval = interval;
		// One topic for all applications, as they may share their sessions.
		this.topic = topics.toOthers("clusterboot.logouts", topics.formatOf(List.of(String.class)));
		Executor threads = context.getBean(MessageThreads.class).executor();
		this.closings = new BoundedExecutor(threads, 16);
		this.checks = new BoundedExecutor(threads, 1);
	}

	/** Watches the sockets of an application. Call this when all singletons exist. */
	public static void connect(Duration interval, DefaultClusterTopics topics, ApplicationContext context) {
		LoginSockets sockets = new LoginSockets(interval, topics, context);
		new SocketEndpoints(sockets).connect(context);
		sockets.topic.subscribe(sockets::closeAll);
		context.getBean(SessionRepositoryPostProcessor.class).listener = (id) -> sockets.announce(Login.hashOf(id));
	}

	private void announce(String hash) {
		closeAll(hash);
		try {
			this.topic.publish(hash);
		}
		catch (UndeliveredException ex) {
			this.topic.notices()
				.log(Level.INFO, "messaging.logout-unsent",
						"Other members notice a logout at their next check: " + ex.getMessage());
		}
	}

	void add(WebSocketSession socket, Login login) {
		this.sockets.put(socket, login);
		checkAfter(FIRST_CHECK, socket);
	}

	void remove(WebSocketSession socket) {
		this.sockets.remove(socket);
	}

	private void checkAfter(Duration delay, WebSocketSession socket) {
		this.topic.after(delay.toMillis(), this.checks, () -> {
			Login login = this.sockets.get(socket);
			if (login != null) {
				check(socket, login);
				checkAfter(this.interval, socket);
			}
		});
	}

	private void check(WebSocketSession socket, Login login) {
		try {
			if (!login.continuesIn(this.repository.findById(login.id()))) {
				close(socket);
			}
		}
		catch (RuntimeException ex) {
			this.topic.notices()
				.warn("messaging.session-check-failed",
						"Cannot check the HTTP session of a WebSocket: " + ex.toString().replace(login.id(), "***")
								+ ". The socket stays open until its next check, "
								+ "even if its session has ended. Check the store of Spring Session");
		}
	}

	private void closeAll(Object hash) {
		this.sockets.forEach((socket, login) -> {
			if (login.hash().equals(hash)) {
				close(socket);
			}
		});
	}

	/** A browser that does not read must delay neither the logout nor other sockets. */
	private void close(WebSocketSession socket) {
		this.closings.execute(() -> {
			try {
				socket.close(ENDED);
			}
			catch (IOException ex) {
				Loggers.MESSAGING.debug("The WebSocket of an ended HTTP session is broken", ex);
			}
		});
	}

}
