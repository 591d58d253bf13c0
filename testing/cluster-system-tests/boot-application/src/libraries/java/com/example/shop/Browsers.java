package com.example.shop;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.spring.ClusterListener;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/** A STOMP client of checkout receives what pricing sends to its own broker. */
@Configuration(proxyBeanMethods = false)
@EnableWebSocketMessageBroker
class Browsers implements WebSocketMessageBrokerConfigurer, Feature {

	private final ObjectProvider<SimpMessagingTemplate> broker;

	Browsers(ObjectProvider<SimpMessagingTemplate> broker) {
		this.broker = broker;
	}

	@Override
	public void registerStompEndpoints(StompEndpointRegistry registry) {
		registry.addEndpoint("/stomp");
	}

	@Override
	public void configureMessageBroker(MessageBrokerRegistry registry) {
		registry.enableSimpleBroker("/topic");
	}

	@ClusterListener("offers")
	boolean offer(String text) {
		this.broker.getObject().convertAndSend("/topic/offers", text);
		return true;
	}

	@Override
	public String use(BeanFactory beans) throws Exception {
		StandardWebSocketClient sockets = new StandardWebSocketClient();
		// The first request initializes the servlet while other cases run.
		sockets.setUserProperties(Map.of("org.apache.tomcat.websocket.IO_TIMEOUT_MS", "60000"));
		WebSocketStompClient client = new WebSocketStompClient(sockets);
		client.setMessageConverter(new StringMessageConverter());
		String port = beans.getBean(Environment.class).getRequiredProperty("local.server.port");
		Browser browser = new Browser();
		client.connectAsync("ws://127.0.0.1:" + port + "/stomp", browser).get().subscribe("/topic/offers", browser);
		Feature.await(() -> Feature.askPricing(beans, "offers", "sale", Boolean.class) && browser.received.isDone());
		return "the browser has received: " + browser.received.get();
	}

	private static final class Browser extends StompSessionHandlerAdapter {

		private final CompletableFuture<Object> received = new CompletableFuture<>();

		@Override
		public void handleFrame(StompHeaders headers, Object payload) {
			this.received.complete(payload);
		}

	}

}
