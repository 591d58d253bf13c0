package io.clusterboot.spring.autoconfigure.dashboard;

import java.util.List;
import java.util.Objects;

import io.clusterboot.Cluster;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.server.WebFilter;

/**
 * {@link ManagementContextConfiguration} that serves the {@link Dashboard} on the
 * management port. Its filters have the lowest precedence, so those of Spring Security
 * run first.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@ConditionalOnBean(Cluster.class)
@ConditionalOnBooleanProperty("clusterboot.dashboard.enabled")
@ImportRuntimeHints(DashboardManagementContextConfiguration.DashboardRuntimeHints.class)
class DashboardManagementContextConfiguration {

	private static final String SERVLET_TOKEN = "org.springframework.security.web.csrf.CsrfToken";

	private static final String REACTIVE_TOKEN = "org.springframework.security.web.server.csrf.CsrfToken";

	/**
	 * Filters are created early, and the endpoints with their dependencies must not be.
	 */
	private static SingletonSupplier<Dashboard> dashboard(ObjectProvider<PathMappedEndpoints> endpoints,
			EndpointAccessResolver access) {
		EndpointId id = EndpointId.of("cluster");
		return SingletonSupplier.of(() -> new Dashboard(Objects.requireNonNull(endpoints.getObject().getPath(id)),
				access.accessFor(id, Access.READ_ONLY) == Access.UNRESTRICTED));
	}

	@Bean
	@ConditionalOnMissingBean(name = "clusterDashboardCheck")
	SmartInitializingSingleton clusterDashboardCheck(ObjectProvider<ClusterEndpointWebExtension> endpoint) {
		return () -> {
			if (endpoint.getIfAvailable() == null) {
				Loggers.MEMBERSHIP.warn("The dashboard is not available, because the endpoint is not exposed. "
						+ "Add cluster to management.endpoints.web.exposure.include, "
						+ "and do not set management.endpoint.cluster.access to none");
			}
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnBean(ClusterEndpointWebExtension.class)
	static class ServletConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterDashboardFilter")
		Filter clusterDashboardFilter(ObjectProvider<PathMappedEndpoints> endpoints, EndpointAccessResolver access) {
			SingletonSupplier<Dashboard> dashboard = dashboard(endpoints, access);
			return (request, response, chain) -> {
				HttpServletRequest http = (HttpServletRequest) request;
				Dashboard.Content content = dashboard.obtain()
					.find(http.getMethod(), Objects.requireNonNullElse(http.getPathInfo(), http.getServletPath()));
				if (content == null) {
					chain.doFilter(request, response);
					return;
				}
				((HttpServletResponse) response).setStatus(content.status().value());
				content.headers().forEach(((HttpServletResponse) response)::setHeader);
				response.getOutputStream().write(content.body(request.getAttribute(SERVLET_TOKEN)));
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	@ConditionalOnBean(ClusterEndpointWebExtension.class)
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterDashboardFilter")
		WebFilter clusterDashboardFilter(ObjectProvider<PathMappedEndpoints> endpoints, EndpointAccessResolver access) {
			SingletonSupplier<Dashboard> dashboard = dashboard(endpoints, access);
			return (exchange, chain) -> {
				Dashboard.Content content = dashboard.obtain()
					.find(exchange.getRequest().getMethod().name(),
							exchange.getRequest().getPath().pathWithinApplication().value());
				if (content == null) {
					return chain.filter(exchange);
				}
				ServerHttpResponse response = exchange.getResponse();
				response.setStatusCode(content.status());
				response.getHeaders().setAll(content.headers());
				Mono<Object> token = exchange.getAttributeOrDefault(REACTIVE_TOKEN, Mono.empty());
				return response.writeWith(token.map(content::body)
					.defaultIfEmpty(content.body(null))
					.map(response.bufferFactory()::wrap));
			};
		}

	}

	static class DashboardRuntimeHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern(ClassUtils.classPackageAsResourcePath(Dashboard.class) + "/*");
			for (String token : List.of(SERVLET_TOKEN, REACTIVE_TOKEN)) {
				hints.reflection().registerTypeIfPresent(classLoader, token, MemberCategory.INVOKE_PUBLIC_METHODS);
			}
		}

	}

}
