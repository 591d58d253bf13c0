package io.clusterboot.spring.autoconfigure.websocket;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.report.ReplicaCheck;
import io.clusterboot.internal.spring.topics.TopicsHolder;
import io.clusterboot.internal.spring.websocket.BrokerBridge;
import io.clusterboot.internal.spring.websocket.BrokerCheck;
import io.clusterboot.internal.spring.websocket.LoginSockets;
import io.clusterboot.internal.spring.websocket.LogoutFilter;
import io.clusterboot.internal.spring.websocket.SessionRepositoryPostProcessor;
import io.clusterboot.internal.spring.websocket.UserRegistryPostProcessor;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that forwards STOMP messages to the
 * browsers that are connected to any member, and closes a session's WebSockets on all
 * members at a logout.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@ConditionalOnUse(properties = { "clusterboot.websocket.destinations", "clusterboot.websocket.close-on-logout" },
		classes = "org.springframework.web.socket.WebSocketHandler")
@EnableConfigurationProperties(ClusterWebSocketProperties.class)
public final class ClusterWebSocketAutoConfiguration {

	/**
	 * Has no condition on the destinations or on a broker. Ahead-of-time processing would
	 * evaluate it at build time, and the property would then be ignored.
	 */
	@Bean
	@ConditionalOnMissingBean(name = "clusterWebSocketBridge")
	SmartInitializingSingleton clusterWebSocketBridge(ClusterWebSocketProperties properties,
			UserRegistryPostProcessor users, ApplicationContext context) {
		return () -> {
			if (!properties.destinations().isEmpty()) {
				BrokerBridge.connect(properties.destinations(), topics(BrokerBridge.PROPERTY, context), context);
				long limit = context.getBean(ClusterMessagingProperties.class).maxPayloadSize().toBytes();
				users.connect(topics(BrokerBridge.PROPERTY, context), Math.toIntExact(limit), context);
			}
			boolean hasLibraries = context.containsBeanDefinition("clusterSessionRepositoryPostProcessor");
			if (Boolean.TRUE.equals(properties.closeOnLogout())) {
				if (!hasLibraries) {
					throw new InvalidSettingException(LoginSockets.PROPERTY,
							"needs Spring Session, Spring MVC and spring-boot-starter-websocket");
				}
				LoginSockets.connectWithChecks(properties.sessionCheckInterval(),
						topics(LoginSockets.PROPERTY, context), context);
			}
			else if (properties.closeOnLogout() == null && hasLibraries) {
				context.getBeanProvider(TopicsHolder.class)
					.ifAvailable((holder) -> LoginSockets.connect(holder.topics(), context));
			}
		};
	}

	@Bean
	ReplicaCheck clusterBrokerReplicaCheck(ClusterWebSocketProperties properties) {
		return new BrokerCheck(!properties.destinations().isEmpty());
	}

	@Bean
	static UserRegistryPostProcessor clusterUserRegistryPostProcessor(
			ObjectProvider<ClusterWebSocketProperties> properties) {
		return new UserRegistryPostProcessor(() -> !properties.getObject().destinations().isEmpty());
	}

	private static DefaultClusterTopics topics(String property, ApplicationContext context) {
		return context.getBeanProvider(TopicsHolder.class).getIfAvailable(() -> {
			throw new InvalidSettingException(property, "needs the topics of the cluster. They are absent "
					+ "with clusterboot.messaging.enabled=false, and if the application declares its own ClusterTopics");
		}).topics();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = { "org.springframework.session.SessionRepository", "jakarta.servlet.Filter",
			"org.springframework.web.servlet.HandlerMapping", "org.springframework.web.socket.WebSocketHandler" })
	static class Logouts {

		@Bean
		static SessionRepositoryPostProcessor clusterSessionRepositoryPostProcessor(
				ObjectProvider<ClusterWebSocketProperties> properties) {
			return new SessionRepositoryPostProcessor(
					() -> !Boolean.FALSE.equals(properties.getObject().closeOnLogout()));
		}

		@Bean
		LogoutFilter clusterLogoutFilter(SessionRepositoryPostProcessor deletions) {
			return deletions.filter();
		}

	}

}
