package io.clusterboot.internal.spring.websocket;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

import org.springframework.context.ApplicationContext;
import org.springframework.session.SessionRepository;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;

/**
 * Closes the sockets of a {@link Login} on all members at a logout, which a message with
 * a hash of the session id announces. If the application wants sockets to close however
 * their session ends, each one is also checked against the repository regularly.
 */
public final class LoginSockets {

	/** The property that adds the checks, or switches all this off. */
	public static final String PROPERTY = "clusterboot.websocket.close-on-logout";

	private static final CloseStatus ENDED = CloseStatus.POLICY_VIOLATION.withReason("The HTTP session has ended");

	/** The handshake has saved its session by then. */
	private static final Duration FIRST_CHECK = Duration.ofSeconds(1);

	private static final Duration LONGEST_HANDSHAKE = Duration.ofMinutes(1);

	private final Map<WebSocketSession, List<String>> sockets = new ConcurrentHashMap<>();

	/** The time in ns of each recent logout, for the handshakes that it overtakes. */
	private final Map<Object, Long> logouts = new ConcurrentHashMap<>();

	private final @Nullable Checks checks;

	private final DefaultTopic<Object> topic;

	private final Executor closings;

	private final Executor chores;

	private LoginSockets(@Nullable Checks checks, DefaultClusterTopics topics, ApplicationContext context) {
		this.checks = checks;
		// One topic for all applications, as they may share their sessions.
		this.topic = topics.internal("clusterboot.logouts", topics.formatOf(List.of(String.class)));
		Executor threads = context.getBean(MessageThreads.class).executor();
		this.closings = new BoundedExecutor(threads, 16);
		this.chores = new BoundedExecutor(threads, 1);
	}

	/**
	 * Closes sockets at a logout, if the application has Spring Session. Call this when
	 * all singletons exist.
	 */
	public static void connect(DefaultClusterTopics topics, ApplicationContext context) {
		if (context.getBeanProvider(SessionRepository.class).stream().findAny().isPresent()) {
			new LoginSockets(null, topics, context).watch(context);
		}
	}

	/**
	 * Closes sockets however their session ends. Call this when all singletons exist.
	 */
	public static void connectWithChecks(Duration interval, DefaultClusterTopics topics, ApplicationContext context) {
		if (interval.compareTo(FIRST_CHECK) < 0 || interval.compareTo(Duration.ofMinutes(10)) > 0) {
			throw new InvalidSettingException("clusterboot.websocket.session-check-interval",
					"must be between 1s and 10m");
		}
		SessionRepository<?> repository = context.getBeanProvider(SessionRepository.class).getIfAvailable(() -> {
			throw new InvalidSettingException(PROPERTY, "needs a SessionRepository of Spring Session");
		});
		if (!new LoginSockets(new Checks(repository, interval), topics, context).watch(context)) {
			throw new InvalidSettingException(PROPERTY,
					"needs an endpoint of @EnableWebSocketMessageBroker or @EnableWebSocket");
		}
	}

	/** Returns whether the application has an endpoint for sockets. */
	private boolean watch(ApplicationContext context) {
		boolean found = new SocketEndpoints(this).connect(context);
		if (found) {
			this.topic.subscribe(this::closeAll);
		}
		context.getBean(SessionRepositoryPostProcessor.class).filter().listener = (login) -> login.hashes()
			.forEach(this::announce);
		return found;
	}

	private void announce(String hash) {
		closeAll(hash);
		try {
			this.topic.publish(hash);
		}
		catch (UndeliveredException ex) {
			this.topic.notices()
				.log(Level.INFO, "messaging.logout-unsent",
						"A logout does not reach the other members: " + Printable.clause(ex.getMessage()) + ". With "
								+ PROPERTY + "=true, they close its WebSockets at their next check");
		}
	}

	/**
	 * Watches a socket.
	 * @param readAt a time in ns before the handshake has read its session
	 */
	void add(WebSocketSession socket, Login login, long readAt) {
		List<String> hashes = login.hashes();
		this.sockets.put(socket, hashes);
		if (hashes.stream().map(this.logouts::get).anyMatch((logout) -> logout != null && logout - readAt >= 0)) {
			close(socket);
		}
		else if (this.checks != null) {
			checkAfter(FIRST_CHECK, socket, login, this.checks);
		}
	}

	void remove(WebSocketSession socket) {
		this.sockets.remove(socket);
	}

	private void checkAfter(Duration delay, WebSocketSession socket, Login login, Checks checks) {
		this.topic.after(delay.toMillis(), this.chores, () -> {
			if (this.sockets.containsKey(socket)) {
				check(socket, login, checks.repository());
				checkAfter(checks.interval(), socket, login, checks);
			}
		});
	}

	private void check(WebSocketSession socket, Login login, SessionRepository<?> repository) {
		try {
			if (!login.continuesIn(repository.findById(login.id()))) {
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
		Long now = System.nanoTime();
		this.logouts.put(hash, now);
		this.topic.after(LONGEST_HANDSHAKE.toMillis(), this.chores, () -> this.logouts.remove(hash, now));
		this.sockets.forEach((socket, hashes) -> {
			if (hashes.contains(hash)) {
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

	private record Checks(SessionRepository<?> repository, Duration interval) {
	}

}
