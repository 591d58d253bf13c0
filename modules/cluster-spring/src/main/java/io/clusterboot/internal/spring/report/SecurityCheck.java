package io.clusterboot.internal.spring.report;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

/**
 * Finds the in-memory stores of Spring Security. It creates most of them inside a filter
 * chain unless there is a bean, so the filter that needs a store is the evidence. Types
 * go by the simple name of their servlet variant.
 */
public final class SecurityCheck implements ReplicaCheck {

	private static final String CLIENT_FILTER = "OAuth2AuthorizationRequestRedirectFilter";

	private static final Store CLIENTS = new Store("OAuth2AuthorizedClientService", CLIENT_FILTER, "authorized-clients",
			"Only the member on which a user has logged in has that user's OAuth 2 tokens.",
			"`new JdbcOAuth2AuthorizedClientService(jdbcOperations, clientRegistrations)`, with the table of "
					+ "oauth2-client-schema.sql. For WebFlux, it is R2dbcReactiveOAuth2AuthorizedClientService");

	private static final List<Store> STORES = List.of(CLIENTS,
			new Store("SessionRegistry", "ConcurrentSessionFilter", "session-registry",
					"Each member counts and expires only the sessions that it has seen.",
					"`new SpringSessionBackedSessionRegistry<>(sessionRepository)`, which needs Spring Session. "
							+ "For WebFlux, it is SpringSessionBackedReactiveSessionRegistry"),
			new Store("OneTimeTokenService", "GenerateOneTimeTokenFilter", "one-time-tokens",
					"A one-time token works only on the member that has created it.",
					"`new JdbcOneTimeTokenService(jdbcOperations)`, with the table of one-time-tokens-schema.sql. "
							+ "For WebFlux, implement ReactiveOneTimeTokenService"),
			new Store("OidcSessionRegistry", "OidcBackChannelLogoutFilter", "oidc-sessions",
					"A back-channel logout ends only the sessions that began on the member that receives it.",
					"your own `OidcSessionRegistry` on the database. For WebFlux, it is ReactiveOidcSessionRegistry"),
			new Store("OAuth2AuthorizationService", "OAuth2TokenEndpointFilter", "authorizations",
					"An authorization code or a refresh token works only on the member that has issued it.",
					"`new JdbcOAuth2AuthorizationService(jdbcOperations, registeredClients)`, with the table of "
							+ "oauth2-authorization-schema.sql"));

	/**
	 * A chain does not tell whether it is stateless. Such chains rarely use the logins of
	 * Spring Security, but often a subclass that issues tokens.
	 */
	static boolean hasLoginWithSession(Inspection application) {
		return filtersOf(application).flatMap(List::stream)
			.filter((filter) -> Inspection.isOfSpring(filter.getClass()))
			.flatMap((filter) -> namesOf(filter.getClass()).stream())
			.anyMatch(Set.of("AbstractAuthenticationProcessingFilter", "LoginPageGeneratingFilter",
					"ConcurrentSessionFilter", CLIENT_FILTER)::contains);
	}

	@Override
	public List<LocalItem> find(Inspection application) {
		List<Set<String>> chains = chainsOf(application);
		List<Set<String>> beans = application.once(this,
				() -> application.types().map(SecurityCheck::namesOf).filter((names) -> !names.isEmpty()).toList());
		return STORES.stream().filter((store) -> isLocal(store, beans, chains)).map(Store::toItem).toList();
	}

	private static boolean isLocal(Store store, List<Set<String>> beans, List<Set<String>> chains) {
		boolean filtered = chains.stream().anyMatch((chain) -> chain.contains(store.filter()));
		// Spring Boot declares this store also if no user's token gets into it
		boolean lazyChain = chains.isEmpty() && beans.stream().anyMatch((bean) -> bean.contains("SecurityFilterChain"));
		if (store.equals(CLIENTS) && ((!filtered && !lazyChain) || beans.stream()
			.anyMatch((bean) -> bean.contains("HttpSessionOAuth2AuthorizedClientRepository")
					|| bean.contains("WebSessionServerOAuth2AuthorizedClientRepository")))) {
			return false;
		}
		List<Set<String>> declared = beans.stream().filter((bean) -> bean.contains(store.type())).toList();
		return declared.isEmpty() ? filtered : declared.stream()
			.anyMatch((bean) -> bean.contains("InMemory" + store.type()) || bean.contains(store.type() + "Impl"));
	}

	/** Returns the filters of each chain. */
	private static Stream<List<?>> filtersOf(Inspection application) {
		Stream<List<?>> servlet = application.has("org.springframework.security.web.SecurityFilterChain")
				? Servlets.chains(application) : Stream.empty();
		Stream<List<?>> reactive = application.has("org.springframework.security.web.server.SecurityWebFilterChain")
				? WebFlux.chains(application) : Stream.empty();
		return Stream.concat(servlet, reactive);
	}

	/** Returns the types of the filters of each chain. */
	private static List<Set<String>> chainsOf(Inspection application) {
		return filtersOf(application)
			.map((filters) -> filters.stream()
				.flatMap((filter) -> namesOf(filter.getClass()).stream())
				.collect(Collectors.toSet()))
			.toList();
	}

	private static Set<String> namesOf(Class<?> type) {
		return Inspection.hierarchyOf(type)
			.stream()
			.filter((each) -> each.getName().startsWith("org.springframework.security."))
			.map((each) -> each.getSimpleName().replace("Reactive", "").replace("WebFilter", "Filter"))
			.collect(Collectors.toSet());
	}

	private record Store(String type, String filter, String id, String consequence, String replacement) {

		LocalItem toItem() {
			return new LocalItem("security:" + this.id, this.consequence,
					"Declare the " + this.type + " as a bean that is " + this.replacement);
		}

	}

	/** Separate, as Spring Security and the servlet API are optional. */
	private static final class Servlets {

		static Stream<List<?>> chains(Inspection application) {
			return application.existing(SecurityFilterChain.class)
				.values()
				.stream()
				.map(SecurityFilterChain::getFilters);
		}

	}

	/** Separate, as Reactor is optional too. */
	private static final class WebFlux {

		static Stream<List<?>> chains(Inspection application) {
			return application.existing(SecurityWebFilterChain.class)
				.values()
				.stream()
				.map((chain) -> chain.getWebFilters().collectList().blockOptional(Duration.ofSeconds(1)).orElseThrow());
		}

	}

}
