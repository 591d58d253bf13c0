package io.clusterboot.internal.spring.cache;

import java.util.OptionalLong;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContext;
import org.jspecify.annotations.Nullable;

/**
 * Notes when the web request of a thread began, because Spring Boot keeps one persistence
 * context open for all of it.
 */
public final class WebRequests {

	private static final ThreadLocal<@Nullable Long> started = new ThreadLocal<>();

	private WebRequests() {
	}

	/** Returns the {@link Versions version} at the start, if there is a request. */
	static OptionalLong start() {
		Long version = started.get();
		return (version != null) ? OptionalLong.of(version) : OptionalLong.empty();
	}

	/** Separate, as the servlet API is optional. */
	public static final class Servlets {

		private Servlets() {
		}

		public static void observe(ServletContext context) {
			Filter filter = (request, response, chain) -> {
				started.set(Versions.next());
				try {
					chain.doFilter(request, response);
				}
				finally {
					started.remove();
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
