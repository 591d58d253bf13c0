package com.example.contract.websocket;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.clusterboot.testsupport.Patience;

import org.springframework.context.ApplicationContext;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.stomp.StompCommand;
import org.springframework.messaging.simp.stomp.StompDecoder;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.simp.user.UserDestinationResolver;
import org.springframework.messaging.simp.user.UserDestinationResult;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketSession;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Exchanges STOMP frames with the WebSocket handler of an application, without a socket.
 */
public final class Browser {

	private final BlockingQueue<Message<byte[]>> frames = new LinkedBlockingQueue<>();

	private final String id = UUID.randomUUID().toString();

	private final ApplicationContext node;

	private final WebSocketHandler handler;

	private final WebSocketSession session;

	/** Connects as a user, or anonymously with null, and subscribes. */
	public Browser(ApplicationContext node, String user, String... destinations) throws Exception {
		this.node = node;
		this.handler = node.getBean("subProtocolWebSocketHandler", WebSocketHandler.class);
		this.session = session(this.id, (user != null) ? () -> user : null, this.frames);
		this.handler.afterConnectionEstablished(this.session);
		write("CONNECT\naccept-version:1.2\n\n");
		assertThat(StompHeaderAccessor.wrap(nextFrame()).getCommand()).isEqualTo(StompCommand.CONNECTED);
		for (String destination : destinations) {
			write("SUBSCRIBE\nid:" + destination + "\ndestination:" + destination + "\n\n");
			await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2)).until(() -> isSubscribed(destination));
		}
	}

	private static WebSocketSession session(String id, Principal user, Queue<Message<byte[]>> frames) {
		Map<String, Object> attributes = new ConcurrentHashMap<>();
		return (WebSocketSession) Proxy.newProxyInstance(Browser.class.getClassLoader(),
				new Class<?>[] { WebSocketSession.class }, (proxy, method, arguments) -> switch (method.getName()) {
					case "getId", "toString" -> id;
					case "getPrincipal" -> user;
					case "getAttributes" -> attributes;
					case "isOpen" -> true;
					case "getTextMessageSizeLimit" -> Integer.MAX_VALUE;
					case "sendMessage" ->
						frames.addAll(new StompDecoder().decode((arguments[0] instanceof TextMessage text)
								? ByteBuffer.wrap(text.asBytes()) : ((BinaryMessage) arguments[0]).getPayload()));
					default -> null;
				});
	}

	private boolean isSubscribed(String destination) {
		// Such a broker serves a user destination itself, possibly later than its copy
		if (this.node.getBean(SimpleBrokerMessageHandler.class).getDestinationPrefixes().isEmpty()) {
			return brokerServes(destination);
		}
		UserDestinationResult resolved = this.node.getBean(UserDestinationResolver.class)
			.resolveDestination(probe(StompHeaderAccessor.create(StompCommand.SUBSCRIBE), destination));
		return brokerServes(destination)
				|| (resolved != null && resolved.getTargetDestinations().stream().anyMatch(this::brokerServes));
	}

	private boolean brokerServes(String destination) {
		return this.node.getBean(SimpleBrokerMessageHandler.class)
			.getSubscriptionRegistry()
			.findSubscriptions(probe(SimpMessageHeaderAccessor.create(), destination))
			.containsKey(this.id);
	}

	private Message<byte[]> probe(SimpMessageHeaderAccessor headers, String destination) {
		headers.setSessionId(this.id);
		headers.setDestination(destination);
		return MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders());
	}

	public String sessionId() {
		return this.id;
	}

	public void send(String destination, String body) throws Exception {
		write("SEND\ndestination:" + destination + "\n\n" + body);
	}

	void write(String frame) throws Exception {
		this.handler.handleMessage(this.session, new TextMessage(frame + "\0"));
	}

	Message<byte[]> nextFrame() throws InterruptedException {
		Message<byte[]> frame = this.frames.poll(Patience.SECONDS, TimeUnit.SECONDS);
		assertThat(frame).as("next frame").isNotNull();
		return frame;
	}

	/** Returns the bodies that arrive before the given one. */
	public List<String> readUntil(String last) throws InterruptedException {
		List<String> bodies = new ArrayList<>();
		for (String body = nextBody(); !body.equals(last); body = nextBody()) {
			bodies.add(body);
		}
		return bodies;
	}

	public String nextBody() throws InterruptedException {
		return new String(nextFrame().getPayload(), StandardCharsets.UTF_8);
	}

	void close() throws Exception {
		this.handler.afterConnectionClosed(this.session, CloseStatus.NORMAL);
	}

}
