package com.example.chat;

import java.security.Principal;
import java.util.Map;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.handler.annotation.DestinationVariable;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.stereotype.Controller;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

/**
 * A chat with Spring's simple broker. Its code does not refer to the cluster.
 */
@SpringBootApplication
@EnableWebSocketMessageBroker
class ChatApplication implements WebSocketMessageBrokerConfigurer {

	@Override
	public void registerStompEndpoints(StompEndpointRegistry registry) {
		registry.setPreserveReceiveOrder(true).addEndpoint("/stomp").setHandshakeHandler(new UserInQuery());
	}

	@Override
	public void configureMessageBroker(MessageBrokerRegistry registry) {
		registry.setPreservePublishOrder(true).setApplicationDestinationPrefixes("/app");
		registry.enableSimpleBroker("/topic", "/queue");
	}

	@Controller
	static class Room {

		private final SimpMessagingTemplate template;

		Room(SimpMessagingTemplate template) {
			this.template = template;
		}

		@SubscribeMapping("/status")
		String status() {
			return "Subscribed";
		}

		@MessageMapping("/say")
		@SendTo("/topic/room")
		String say(String text, Principal sender) {
			return sender.getName() + ": " + text;
		}

		@MessageMapping("/whisper/{user}")
		void whisper(String text, @DestinationVariable String user) {
			this.template.convertAndSendToUser(user, "/queue/mail", text);
		}

	}

	private static final class UserInQuery extends DefaultHandshakeHandler {

		@Override
		protected Principal determineUser(ServerHttpRequest request, WebSocketHandler handler,
				Map<String, Object> attributes) {
			String name = request.getURI().getQuery();
			return () -> name;
		}

	}

}
