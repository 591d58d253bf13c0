package io.clusterboot.spring.autoconfigure.dashboard;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.internal.history.HistoryEntryType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests where and how the dashboard is served. The sample tests it in a browser.
 */
class DashboardTests {

	private static final String[] ENABLED = { "clusterboot.dashboard.enabled=true",
			"management.endpoints.web.exposure.include=cluster" };

	@Test
	void isServedOnlyOnTheManagementPortBelowItsBasePath() throws Exception {
		try (ConfigurableApplicationContext context = application().properties(ENABLED)
			.run("--management.server.port=0", "--management.endpoints.web.base-path=/manage")) {
			HttpResponse<String> page = get(context, "management", "/manage/cluster/dashboard");
			assertThat(page.body()).contains("data-commands=\"false\"", "data-csrf-token=\"\"");
			assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
				.contains("default-src 'none'", "frame-ancestors 'none'");
			assertThat(get(context, "management", "/manage/cluster/dashboard/page.js").headers()
				.firstValue("Content-Type")
				.orElseThrow()).startsWith("text/javascript");
			assertThat(get(context, "management", "/manage/cluster/dashboard/Dashboard.class").statusCode())
				.isEqualTo(404);
			HttpResponse<String> withSlash = get(context, "management", "/manage/cluster/dashboard/");
			assertThat(withSlash.statusCode()).isEqualTo(302);
			assertThat(withSlash.uri().resolve(withSlash.headers().firstValue("Location").orElseThrow()))
				.isEqualTo(page.uri());
			assertThat(get(context, "server", "/manage/cluster/dashboard").statusCode()).isEqualTo(404);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "--clusterboot.dashboard.enabled=false", "--management.endpoint.cluster.access=none",
			"--management.endpoints.web.exposure.include=health" })
	@Tag("slow")
	void isAbsentUnlessItIsEnabledAndTheEndpointIsExposed(String argument) throws Exception {
		try (ConfigurableApplicationContext context = application().properties(ENABLED).run(argument)) {
			assertThat(get(context, "server", "/actuator/cluster/dashboard").statusCode()).isEqualTo(404);
		}
	}

	@Test
	void coloursOnlyTypesOfHistoryEntriesThatExist() throws Exception {
		String script = new ClassPathResource("panels.js", Dashboard.class).getContentAsString(StandardCharsets.UTF_8);
		int start = script.indexOf("const COLOUR_OF_ENTRY");
		Matcher keys = Pattern.compile("\"([^\"]+)\":").matcher(script).region(start, script.indexOf('}', start));
		assertThat(keys.results().map((key) -> key.group(1))).isNotEmpty()
			.isSubsetOf(Stream.of(HistoryEntryType.values()).map(HistoryEntryType::externalName).toList());
	}

	private static SpringApplicationBuilder application() {
		return new SpringApplicationBuilder(Application.class).properties("server.port=0",
				"spring.grpc.server.enabled=false");
	}

	private static HttpResponse<String> get(ConfigurableApplicationContext context, String server, String path)
			throws Exception {
		URI uri = URI
			.create("http://localhost:" + context.getEnvironment().getProperty("local." + server + ".port") + path);
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
