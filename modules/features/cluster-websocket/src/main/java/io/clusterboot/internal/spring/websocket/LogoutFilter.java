package io.clusterboot.internal.spring.websocket;

import java.io.IOException;
import java.util.function.Consumer;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.session.web.http.SessionRepositoryFilter;

/**
 * Tells a logout from a login by what a request has done to its HTTP session. A request
 * logs out if it invalidates the session or removes its user, unless it ends with a user
 * in a new session. The filter reads no session that the request does not use.
 */
public final class LogoutFilter implements Filter, Ordered {

	/** The attribute of a request with the time in ns before it has read its session. */
	static final String STARTED = LogoutFilter.class.getName() + ".started";

	@SuppressWarnings("ThreadLocalUsage") // each context has one filter
	private final ThreadLocal<Request> current = new ThreadLocal<>();

	/** Receives each login that has ended; null while no sockets are watched. */
	volatile @Nullable Consumer<Login> listener;

	@Override
	public int getOrder() {
		return SessionRepositoryFilter.DEFAULT_ORDER + 1;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		Consumer<Login> logouts = this.listener;
		if (logouts == null || this.current.get() != null) {
			chain.doFilter(request, response);
			return;
		}
		Request watched = new Request((HttpServletRequest) request);
		watched.setAttribute(STARTED, System.nanoTime());
		this.current.set(watched);
		try {
			chain.doFilter(watched, response);
		}
		finally {
			this.current.remove();
			watched.end(logouts);
		}
	}

	/** Returns whether the end of this thread's request decides on a deleted session. */
	boolean decidesOn(String id) {
		Request request = this.current.get();
		Found found = (request != null) ? request.found : null;
		return found != null && found.login().id().equals(id) && !isValid(found.session());
	}

	private static boolean isValid(HttpSession session) {
		try {
			session.getCreationTime();
			return true;
		}
		catch (IllegalStateException ex) {
			// The Servlet API has no other way to ask.
			return false;
		}
	}

	/** The session with which a request has arrived. */
	private record Found(HttpSession session, Login login) {
	}

	private static final class Request extends HttpServletRequestWrapper {

		private volatile @Nullable Found found;

		private volatile @Nullable HttpSession latest;

		Request(HttpServletRequest request) {
			super(request);
		}

		@Override
		public @Nullable HttpSession getSession() {
			return getSession(true);
		}

		@Override
		public @Nullable HttpSession getSession(boolean create) {
			HttpSession session = super.getSession(create);
			if (session != null) {
				if (this.latest == null && !session.isNew()) {
					this.found = new Found(session, Login.of(session));
				}
				this.latest = session;
			}
			return session;
		}

		@Override
		public String changeSessionId() {
			getSession(false);
			return super.changeSessionId();
		}

		void end(Consumer<Login> logouts) {
			Found before = this.found;
			HttpSession after = this.latest;
			if (before == null || after == null) {
				return;
			}
			Login login = before.login();
			boolean needsUser = login.authenticated() || !isValid(before.session());
			if (!isValid(after) || (needsUser && !Login.hasUser(after))) {
				logouts.accept(login);
			}
			else if (!after.getId().equals(login.id())) {
				after.setAttribute(Login.FIRST_HASH, login.firstHash());
			}
		}

	}

}
