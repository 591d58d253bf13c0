package io.clusterboot.spring.autoconfigure.dashboard;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanWrapperImpl;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;
import org.springframework.web.util.HtmlUtils;

/**
 * The files of the dashboard, below the path of the endpoint. They contain no data: the
 * page reads the endpoint. Filters serve them, because the operations of an endpoint
 * cannot set headers.
 */
final class Dashboard {

	private static final Map<String, String> HEADERS = Map.of("Content-Security-Policy",
			"default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
					+ "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
			"X-Content-Type-Options", "nosniff", "X-Frame-Options", "DENY", "Referrer-Policy", "no-referrer",
			"Cross-Origin-Opener-Policy", "same-origin", "Cross-Origin-Resource-Policy", "same-origin", "Cache-Control",
			"no-store");

	private static final Map<String, String> CONTENT_TYPES = Map.of("html", "text/html", "css", "text/css", "js",
			"text/javascript", "svg", "image/svg+xml");

	private final Pattern paths;

	private final boolean commands;

	Dashboard(String endpointPath, boolean commands) {
		this.paths = Pattern.compile(Pattern.quote(endpointPath) + "/dashboard(?:/([a-z]+\\.(?:css|js|svg))?)?");
		this.commands = commands;
	}

	/** Returns the file for a request; null if the request is not for the dashboard. */
	@Nullable Content find(String method, String path) {
		Matcher matcher = this.paths.matcher(path);
		if (!method.equals("GET") || !matcher.matches()) {
			return null;
		}
		if (path.endsWith("/")) {
			// The links of the page are relative, and so is this one, for proxies.
			return new Content(HttpStatus.FOUND, Map.of("Location", "../dashboard"), "");
		}
		String name = Objects.requireNonNullElse(matcher.group(1), "index.html");
		Resource file = new ClassPathResource(name, Dashboard.class);
		if (!file.exists()) {
			return null;
		}
		Map<String, String> headers = new HashMap<>(HEADERS);
		headers.put("Content-Type", CONTENT_TYPES.get(StringUtils.getFilenameExtension(name)) + ";charset=UTF-8");
		try {
			return new Content(HttpStatus.OK, headers, file.getContentAsString(StandardCharsets.UTF_8)
				.replace("@commands@", String.valueOf(this.commands)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	record Content(HttpStatus status, Map<String, String> headers, String text) {

		/**
		 * Returns the body of the response.
		 * @param csrfToken the {@code CsrfToken} of Spring Security; null if there is
		 * none
		 */
		byte[] body(@Nullable Object csrfToken) {
			return this.text.replace("@csrf-header@", property(csrfToken, "headerName"))
				.replace("@csrf-token@", property(csrfToken, "token"))
				.getBytes(StandardCharsets.UTF_8);
		}

		private static String property(@Nullable Object bean, String name) {
			return (bean != null)
					? HtmlUtils.htmlEscape(String.valueOf(new BeanWrapperImpl(bean).getPropertyValue(name))) : "";
		}

	}

}
