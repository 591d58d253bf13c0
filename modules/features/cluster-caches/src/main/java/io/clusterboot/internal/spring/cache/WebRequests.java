package io.clusterboot.internal.spring.cache;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContext;
import org.jspecify.annotations.Nullable;

/**
 * Notes when the web request of a thread began, because Spring Boot keeps one persistence
 * context open for all of it.
 */
public final class WebRequests {

	private static final ThreadLocal<@Nullable Request> started = new ThreadLocal<>();

	private WebRequests() {
	}

	static @Nullable Request current() {
		return started.get();
	}

	/** The {@link Versions version} at the start, and the values of this request. */
	record Request(long began, KeptValues kept) {

	}

	/** Separate, as the servlet API is optional. */
	public static final class Servlets {

		private Servlets() {
		}

		public static void observe(ServletContext context) {
			Filter filter = (request, response, chain) -> {
				Request current = new Request(Versions.next(), new KeptValues());
				started.set(current);
				try {
					chain.doFilter(request, response);
				}
				finally {
					started.remove();
					current.kept().clear();
				}
			};
			FilterRegistration.Dynamic registration = context.addFilter("clusterCacheFilter", filter);
			// Another application context may have added it
			if (registration != null) {
				registration.setAsyncSupported(true);
				registration.addMappingForUrlPatterns(null, false, "/*");
			}
		}

	}

}
