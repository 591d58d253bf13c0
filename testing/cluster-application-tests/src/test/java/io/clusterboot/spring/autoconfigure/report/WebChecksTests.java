package io.clusterboot.spring.autoconfigure.report;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.spring.autoconfigure.websocket.ClusterWebSocketAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.authentication.ott.JdbcOneTimeTokenService;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.oauth2.client.CommonOAuth2Provider;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.session.InMemoryReactiveSessionRegistry;
import org.springframework.security.core.userdetails.ReactiveUserDetailsService;
import org.springframework.security.oauth2.client.InMemoryOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionRegistry;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizedClientRepository;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.UsernamePasswordAuthenticationFilter;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.AntPathMatcher;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.server.WebSession;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.CLUSTER;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.openIds;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.remedy;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests the checks of sessions, of Spring Security and of the broker.
 */
@Tag("slow")
class WebChecksTests {

	private static final List<String> ALL = List.of("http-sessions", "security:authorized-clients",
			"security:session-registry", "security:one-time-tokens", "security:oidc-sessions");

	private static final ClientRegistration CLIENT = CommonOAuth2Provider.GOOGLE.getBuilder("provider")
		.clientId("shop")
		.build();

	private final WebApplicationContextRunner servlet = new WebApplicationContextRunner().withConfiguration(CLUSTER)
		.withPropertyValues("clusterboot.port=0");

	private final ReactiveWebApplicationContextRunner reactive = new ReactiveWebApplicationContextRunner()
		.withConfiguration(CLUSTER)
		.withPropertyValues("clusterboot.port=0")
		.withBean(DispatcherHandler.class, DispatcherHandler::new)
		.withBean(DefaultWebSessionManager.class);

	private final WebApplicationContextRunner secured = this.servlet
		.withBean(InMemoryUserDetailsManager.class, InMemoryUserDetailsManager::new)
		.withBean(ClientRegistrationRepository.class, () -> new InMemoryClientRegistrationRepository(CLIENT))
		.withBean(InMemoryOAuth2AuthorizedClientService.class,
				() -> new InMemoryOAuth2AuthorizedClientService((id) -> CLIENT));

	@Test
	void namesTheStoresInsideAFilterChainUntilSharedOnesAreBeans() {
		WebApplicationContextRunner logins = this.secured.withUserConfiguration(Logins.class);
		logins.run((context) -> assertThat(openIds(context)).containsExactlyElementsOf(ALL));
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource());
		JdbcIndexedSessionRepository sessions = new JdbcIndexedSessionRepository(jdbc,
				TransactionOperations.withoutTransaction());
		sessions.setCleanupCron("-");
		logins.withBean(JdbcIndexedSessionRepository.class, () -> sessions)
			.withBean(SpringSessionBackedSessionRegistry.class,
					() -> new SpringSessionBackedSessionRegistry<>(sessions))
			.withBean(JdbcOneTimeTokenService.class, () -> new JdbcOneTimeTokenService(jdbc))
			.withBean(HttpSessionOAuth2AuthorizedClientRepository.class)
			.withBean(OidcSessionRegistry.class, () -> mock(OidcSessionRegistry.class))
			.run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@Test
	void statelessApplicationHasNoItem() {
		this.secured.withUserConfiguration(Stateless.class).run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@Test
	void namesTheSessionsOfALoginWithAnExplicitPolicy() {
		this.secured.withUserConfiguration(ExplicitPolicy.class)
			.run((context) -> assertThat(openIds(context)).containsExactly("http-sessions"));
	}

	@Test
	void theTokensOfAWorkerWithoutAFilterChainAreNoItem() {
		this.secured.run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@Test
	void theLineForABrokerCoversPrefixesWithoutASlash() {
		this.servlet.withUserConfiguration(DottedBroker.class)
			.withConfiguration(AutoConfigurations.of(ClusterWebSocketAutoConfiguration.class))
			.run((context) -> assertThat(remedy(context, "websocket-broker")).contains("destinations=/**,topic.**`"));
	}

	@Test
	void namesTheReactiveStores() {
		this.reactive.withUserConfiguration(ReactiveLogins.class)
			.withBean(ReactiveAuthenticationManager.class, () -> (authentication) -> Mono.empty())
			.withBean(InMemoryReactiveSessionRegistry.class, InMemoryReactiveSessionRegistry::new)
			.withBean(InMemoryReactiveClientRegistrationRepository.class,
					() -> new InMemoryReactiveClientRegistrationRepository(CLIENT))
			.withBean(ReactiveUserDetailsService.class, () -> (name) -> Mono.empty())
			.run((context) -> assertThat(openIds(context)).containsExactlyElementsOf(ALL));
	}

	@Test
	void namesTheSessionsOfWebFluxOnceThereIsOne() {
		this.reactive.run((context) -> {
			assertThat(openIds(context)).isEmpty();
			context.getBean(DefaultWebSessionManager.class)
				.getSessionStore()
				.createWebSession()
				.doOnNext(WebSession::start)
				.flatMap(WebSession::save)
				.block();
			assertThat(remedy(context, "http-sessions")).contains("does not support WebFlux");
		});
	}

	@Test
	void namesSessionsThatTheCodeAsksFor() {
		this.servlet.withBean(Owners.class)
			.run((context) -> assertThat(report(context).describe()).contains("http-sessions", "Owners uses them",
					"spring-boot-starter-session-jdbc"));
		this.servlet.withBean("cart", StringBuilder.class, StringBuilder::new, (bean) -> bean.setScope("session"))
			.run((context) -> assertThat(report(context).describe()).contains("cart uses them"));
		this.servlet.withBean(MapSessionRepository.class, () -> new MapSessionRepository(new ConcurrentHashMap<>()))
			.run((context) -> assertThat(openIds(context)).containsExactly("http-sessions"));
	}

	@Test
	void namesASimpleBrokerUntilItsLineIsSet() {
		WebApplicationContextRunner chat = this.servlet.withUserConfiguration(Broker.class)
			.withConfiguration(AutoConfigurations.of(ClusterWebSocketAutoConfiguration.class));
		String line = "clusterboot.websocket.destinations=/**";
		chat.run((context) -> assertThat(remedy(context, "websocket-broker")).contains("`" + line + "`"));
		chat.withPropertyValues(line).run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@EnableWebSecurity
	static class Logins {

		@Bean
		SecurityFilterChain chain(HttpSecurity http) {
			return http.oauth2Login(Customizer.withDefaults())
				.oidcLogout((logout) -> logout.backChannel(Customizer.withDefaults()))
				.oneTimeTokenLogin((login) -> login.tokenGenerationSuccessHandler((request, response, token) -> {
				}))
				.sessionManagement((sessions) -> sessions.maximumSessions(1))
				.build();
		}

	}

	@EnableWebSecurity
	static class Stateless {

		@Bean
		SecurityFilterChain chain(HttpSecurity http) {
			UsernamePasswordAuthenticationFilter issuesTokens = new UsernamePasswordAuthenticationFilter() {
			};
			return http.httpBasic(Customizer.withDefaults())
				.addFilter(issuesTokens)
				.sessionManagement((sessions) -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
				.build();
		}

	}

	@EnableWebSecurity
	static class ExplicitPolicy {

		@Bean
		SecurityFilterChain chain(HttpSecurity http) {
			return http.formLogin(Customizer.withDefaults())
				.sessionManagement((sessions) -> sessions.sessionCreationPolicy(SessionCreationPolicy.IF_REQUIRED))
				.build();
		}

	}

	@EnableWebFluxSecurity
	static class ReactiveLogins {

		@Bean
		SecurityWebFilterChain chain(ServerHttpSecurity http) {
			return http.oauth2Login(Customizer.withDefaults())
				.oidcLogout((logout) -> logout.backChannel(Customizer.withDefaults()))
				.oneTimeTokenLogin((login) -> login.tokenGenerationSuccessHandler((exchange, token) -> Mono.empty()))
				.build();
		}

	}

	@Controller
	static class Owners {

		String create(RedirectAttributes attributes) {
			attributes.addFlashAttribute("message", "Created");
			return "redirect:/";
		}

	}

	static class DottedBroker extends Broker {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			registry.setPathMatcher(new AntPathMatcher(".")).enableSimpleBroker("topic");
		}

	}

	@EnableWebSocketMessageBroker
	static class Broker implements WebSocketMessageBrokerConfigurer {

		@Override
		public void registerStompEndpoints(StompEndpointRegistry registry) {
			registry.addEndpoint("/chat");
		}

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			registry.enableSimpleBroker("/topic", "/queue");
		}

	}

}
