package io.clusterboot.spring.autoconfigure.discovery;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.example.contract.Members;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;
import io.clusterboot.spring.Certificates;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterServiceRegistryAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ports.ClusterWebServerAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementContextAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.servlet.autoconfigure.actuate.web.ServletManagementContextAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.actuate.web.server.TomcatServletManagementContextAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/**
 * Tests with real web servers that an instance describes its server, and that the
 * endpoint {@code serviceregistry} takes it out of service.
 */
@Tag("slow")
@Tag("patient")
class OwnInstanceTests {

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	private final HttpClient http = HttpClient.newHttpClient();

	@AfterEach
	void close() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void theEndpointTakesTheInstanceOutOfServiceAndBack() throws Exception {
		ApplicationContext context = run(application().properties("server.address=127.0.0.2",
				"server.servlet.context-path=/shop", "spring.mvc.servlet.path=/api/"));
		ServiceInstance instance = awaitInstance(context);
		assertThat(instance.getUri()).hasToString("http://127.0.0.2:" + port(context, "server"));
		assertThat(instance.getMetadata()).containsEntry("management.context-path", "/shop/api/actuator")
			.doesNotContainKey("management.port");
		URI endpoint = instance.getUri().resolve("/shop/api/actuator/serviceregistry");
		assertThat(post(endpoint, "out_of_service").statusCode()).isEqualTo(200);
		Members.await(() -> instances(context).isEmpty());
		assertThat(get(endpoint)).isEqualTo("{\"status\":\"OUT_OF_SERVICE\"}");
		HttpResponse<String> refusal = post(endpoint, "OUT-OF-ORDER");
		assertThat(refusal.statusCode()).isEqualTo(400);
		assertThat(refusal.body()).contains("UP or OUT_OF_SERVICE");
		post(endpoint, "CANCEL_OVERRIDE");
		awaitInstance(context);
	}

	@Test
	void theEndpointOfAnotherRegistryAlsoTakesTheInstanceOutOfTheCluster() throws Exception {
		ApplicationContext context = run(application().sources(OtherRegistry.class));
		URI endpoint = awaitInstance(context).getUri().resolve("/actuator/serviceregistry");
		post(endpoint, "OUT_OF_SERVICE");
		ServiceRegistry<?> other = context.getBean(ServiceRegistry.class);
		verify(other).setStatus(any(), eq("OUT_OF_SERVICE"));
		Members.await(() -> instances(context).isEmpty());
		post(endpoint, "UP");
		awaitInstance(context);
	}

	@Test
	void anActuatorWithItsOwnServerIsDescribedForSpringBootAdmin() throws Exception {
		ApplicationContext context = run(application().properties("server.address=127.0.0.2",
				"server.servlet.context-path=/shop", "management.server.port=0", "management.server.address=127.0.0.1",
				"management.server.base-path=ops", "management.endpoints.web.base-path=/"));
		Map<String, String> metadata = awaitInstance(context).getMetadata();
		String url = metadata.get("management.scheme") + "://" + metadata.get("management.address") + ":"
				+ metadata.get("management.port") + metadata.get("management.context-path");
		assertThat(url).isEqualTo("http://127.0.0.1:" + port(context, "management") + "/ops");
		assertThat(get(URI.create(url + "/serviceregistry"))).isEqualTo("{\"status\":\"UP\"}");
	}

	@Test
	void theRegistrationIsCompleteWithoutACluster() {
		ApplicationContext context = run(application().properties("clusterboot.seed-nodes=127.0.0.1:1",
				"spring.application.name=stock", "clusterboot.metadata.zone=north"));
		Registration registration = context.getBean(Registration.class);
		assertThat(registration.getServiceId()).isEqualTo("stock");
		assertThat(registration.getUri()).hasToString("http://127.0.0.1:" + port(context, "server"));
		assertThat(registration.getMetadata()).containsEntry("zone", "north")
			.doesNotContainKey("management.context-path");
	}

	@Test
	void tlsFromACustomizerIsListedAsHttps(@TempDir Path directory) {
		Certificates certificates = new Certificates(directory, "authority");
		ApplicationContext context = run(application().sources(TlsFromCode.class)
			.properties(certificates.bundle(certificates.keyStore("one")))
			.properties("clusterboot.ssl.enabled=false"));
		assertThat(awaitInstance(context).getUri()).hasScheme("https");
	}

	@Test
	void theServerOfAChildContextDoesNotReplaceThatOfTheMember() {
		ConfigurableApplicationContext parent = run(application());
		int port = awaitInstance(parent).getPort();
		new SpringApplicationBuilder(SecondServer.class).parent(parent).web(WebApplicationType.SERVLET).run().close();
		assertThat(parent.getBean(ReadinessPublisher.class).isReady()).isTrue();
		assertThat(parent.getBean(Registration.class).getPort()).isEqualTo(port);
		assertThat(awaitInstance(parent).getPort()).isEqualTo(port);
	}

	@Test
	void aMemberWithoutAServerFollowsTheChildThatHasOne() {
		ConfigurableApplicationContext parent = run(application().web(WebApplicationType.NONE));
		ConfigurableApplicationContext child = run(new SpringApplicationBuilder(WebChild.class).parent(parent)
			.properties("server.port=0")
			.web(WebApplicationType.SERVLET));
		assertThat(awaitInstance(parent).getPort()).isEqualTo(port(child, "server"));
		AvailabilityChangeEvent.publish(child, ReadinessState.REFUSING_TRAFFIC);
		Members.await(() -> instances(parent).isEmpty());
	}

	private static SpringApplicationBuilder application() {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.SERVLET)
			.initializers(PatientDefaults::applyTo)
			.properties("spring.main.banner-mode=off", "server.port=0", "clusterboot.port=0",
					"clusterboot.host=127.0.0.1", "clusterboot.roles=stock",
					"management.endpoints.web.exposure.include=serviceregistry");
	}

	private ConfigurableApplicationContext run(SpringApplicationBuilder builder) {
		ConfigurableApplicationContext context = builder.run();
		this.contexts.add(0, context);
		return context;
	}

	private static int port(ApplicationContext context, String server) {
		return context.getEnvironment().getRequiredProperty("local." + server + ".port", Integer.class);
	}

	private static List<ServiceInstance> instances(ApplicationContext context) {
		return context.getBean(DiscoveryClient.class).getInstances("stock");
	}

	private static ServiceInstance awaitInstance(ApplicationContext context) {
		Members.await(() -> instances(context).size() == 1);
		return instances(context).get(0);
	}

	private String get(URI uri) throws IOException, InterruptedException {
		return this.http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString()).body();
	}

	private HttpResponse<String> post(URI uri, String status) throws IOException, InterruptedException {
		return this.http.send(HttpRequest.newBuilder(uri)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"status\":\"" + status + "\"}"))
			.build(), HttpResponse.BodyHandlers.ofString());
	}

	@ImportAutoConfiguration({ PropertyPlaceholderAutoConfiguration.class, SslAutoConfiguration.class,
			TomcatServletWebServerAutoConfiguration.class, DispatcherServletAutoConfiguration.class,
			WebMvcAutoConfiguration.class, JacksonAutoConfiguration.class, HttpMessageConvertersAutoConfiguration.class,
			EndpointAutoConfiguration.class, WebEndpointAutoConfiguration.class,
			ManagementContextAutoConfiguration.class, ServletManagementContextAutoConfiguration.class,
			TomcatServletManagementContextAutoConfiguration.class, ServiceRegistryAutoConfiguration.class,
			ClusterAutoConfiguration.class, ClusterWebServerAutoConfiguration.class,
			ClusterDiscoveryAutoConfiguration.class, ClusterServiceRegistryAutoConfiguration.class })
	static class Application {

	}

	@ImportAutoConfiguration(ClusterWebServerAutoConfiguration.class)
	static class WebChild extends SecondServer {

	}

	static class SecondServer {

		@Bean
		TomcatServletWebServerFactory secondServer() {
			return new TomcatServletWebServerFactory(0);
		}

	}

	static class OtherRegistry {

		@Bean
		Registration otherRegistration() {
			return mock(Registration.class);
		}

		@Bean
		ServiceRegistry<?> otherServiceRegistry() {
			return mock(ServiceRegistry.class);
		}

	}

	static class TlsFromCode {

		@Bean
		WebServerFactoryCustomizer<ConfigurableWebServerFactory> tls() {
			return (factory) -> factory.setSsl(Ssl.forBundle("cluster"));
		}

	}

}
