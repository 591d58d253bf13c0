package io.clusterboot.spring.autoconfigure.ports;

import io.clusterboot.Cluster;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.ports.ManagementServerPublisher;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;
import io.clusterboot.internal.spring.ports.WebServerPortPublisher;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.web.context.WebApplicationContext;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that tells the other members where
 * the web server and the actuator listen.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class,
		afterName = "org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration")
@ConditionalOnClass(WebServerInitializedEvent.class)
@ConditionalOnWebApplication
@ConditionalOnBean(Cluster.class)
public final class ClusterWebServerAutoConfiguration {

	/** The metadata key for the port of a member's web server. */
	public static final String PORT = "http-port";

	/** The metadata key whose value is {@code true} if a member's web server uses TLS. */
	public static final String SECURE = ServerKind.SECURE_KEY;

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean(name = "clusterWebServerPortPublisher")
	WebServerPortPublisher clusterWebServerPortPublisher(ApplicationContext context,
			ObjectProvider<ReadinessPublisher> readiness) {
		readiness.ifAvailable((publisher) -> publisher.follow(context));
		return new WebServerPortPublisher(ClusterHolder.clusterIn(context), ServerKind.HTTP, context);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebEndpointProperties.class)
	@ConditionalOnBean(WebEndpointProperties.class)
	static class ManagementConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterManagementServerPublisher")
		ManagementServerPublisher clusterManagementServerPublisher(ApplicationContext context, Environment environment,
				WebEndpointProperties endpoints) {
			boolean ownServer = ManagementPortType.get(environment) != ManagementPortType.SAME;
			String shared = (context instanceof WebApplicationContext) ? "spring.mvc.servlet.path"
					: "spring.webflux.base-path";
			String prefix = environment.getProperty(ownServer ? "management.server.base-path" : shared, "");
			return new ManagementServerPublisher(ClusterHolder.clusterIn(context), context, ownServer,
					prefix.strip() + "/" + endpoints.getBasePath());
		}

	}

}
