package io.clusterboot.spring.autoconfigure.ports;

import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.ports.PortPublisher;
import io.clusterboot.internal.spring.ports.WebServerPortPublisher;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that publishes the port of the web
 * server to the other members.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnClass(WebServerInitializedEvent.class)
@ConditionalOnWebApplication
@ConditionalOnBean(Cluster.class)
public final class ClusterWebServerAutoConfiguration {

	/** The metadata key for the port of the web server of a member. */
	public static final String PORT = PortPublisher.HTTP_PORT;

	/** The metadata key that is {@code true} if the web server of a member uses TLS. */
	public static final String SECURE = PortPublisher.HTTP_SECURE;

	@Bean
	@ConditionalOnMissingBean(name = "clusterWebServerPortPublisher")
	WebServerPortPublisher clusterWebServerPortPublisher(Cluster cluster, ObjectProvider<ServerProperties> properties) {
		boolean secure = properties.stream().anyMatch((server) -> Ssl.isEnabled(server.getSsl()));
		return new WebServerPortPublisher(cluster, PORT, secure ? Map.of(SECURE, "true") : Map.of());
	}

}
