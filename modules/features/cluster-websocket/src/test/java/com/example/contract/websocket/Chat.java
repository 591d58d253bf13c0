package com.example.contract.websocket;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.websocket.ClusterWebSocketAutoConfiguration;
import io.clusterboot.testsupport.Patience;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.stereotype.Controller;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketTransportRegistration;

import static org.awaitility.Awaitility.await;

/**
 * An application with a simple broker that keeps the order of messages, so that a last
 * message proves that no other one is on its way.
 */
public class Chat implements WebSocketMessageBrokerConfigurer {

	/** Starts a node with lazy initialization, which must not switch the bridge off. */
	public static ConfigurableApplicationContext start(Members members, Class<? extends Chat> chat,
			String... properties) {
		return members.start((context) -> {
			TestPropertyValues.of("clusterboot.name=shop", "clusterboot.messaging.max-payload-size=64KB")
				.and(properties)
				.applyTo(context);
			context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
			// Spring Boot has the same filter for web applications.
			context.registerBean(LazyInitializationExcludeFilter.class,
					() -> (name, definition, type) -> name.equals("stompWebSocketHandlerMapping"));
			context.register(Node.class, Broker.class, Replies.class, chat);
		});
	}

	public static void awaitReady(List<? extends ApplicationContext> nodes) {
		for (ApplicationContext node : nodes) {
			await().pollInterval(Duration.ofMillis(10))
				.atMost(Patience.LIMIT)
				.until(() -> node.getBean(Cluster.class)
					.state()
					.members()
					.stream()
					.filter((member) -> member.status() == MemberStatus.UP)
					.count() == nodes.size());
		}
	}

	final AtomicInteger intercepted = new AtomicInteger();

	@Override
	public void registerStompEndpoints(StompEndpointRegistry registry) {
		registry.setPreserveReceiveOrder(true).addEndpoint("/stomp");
	}

	@Override
	public void configureWebSocketTransport(WebSocketTransportRegistration registration) {
		registration.setMessageSizeLimit(1024 * 1024);
	}

	@Override
	public void configureMessageBroker(MessageBrokerRegistry registry) {
		registry.setPreservePublishOrder(true).setApplicationDestinationPrefixes("/app");
		registry.enableSimpleBroker("/topic", "/queue", "/local");
		registry.configureBrokerChannel().interceptors(new ExecutorChannelInterceptor() {

			@Override
			public Message<?> preSend(Message<?> message, MessageChannel channel) {
				Chat.this.intercepted.incrementAndGet();
				return message;
			}

		});
	}

	@Override
	public void configureClientInboundChannel(ChannelRegistration registration) {
		registration.interceptors(new ExecutorChannelInterceptor() {

			@Override
			public Message<?> preSend(Message<?> message, MessageChannel channel) {
				if (body(message).equals("denied")) {
					throw new IllegalStateException("Access is denied");
				}
				return body(message).equals("filtered") ? null : message;
			}

			@Override
			public Message<?> beforeHandle(Message<?> message, MessageChannel channel, MessageHandler handler) {
				return body(message).equals("rude") ? MessageBuilder
					.createMessage("censored".getBytes(StandardCharsets.UTF_8), message.getHeaders()) : message;
			}

		});
	}

	private static String body(Message<?> message) {
		return new String((byte[]) message.getPayload(), StandardCharsets.UTF_8);
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ SslAutoConfiguration.class, JacksonAutoConfiguration.class,
			ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
			ClusterTopicsAutoConfiguration.class, ClusterWebSocketAutoConfiguration.class })
	public static class Node {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableWebSocketMessageBroker
	public static class Broker {

	}

	@Controller
	static class Replies {

		@MessageMapping("/all")
		@SendTo("/topic/news")
		String toAll(String text) {
			return text;
		}

		@MessageMapping("/me")
		@SendToUser("/queue/mail")
		String toUser(String text) {
			return text;
		}

		@MessageMapping("/here")
		@SendToUser(destinations = "/queue/mail", broadcast = false)
		String toSession(String text) {
			return text;
		}

	}

}
