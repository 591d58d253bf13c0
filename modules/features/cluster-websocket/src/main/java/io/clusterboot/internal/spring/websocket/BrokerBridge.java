package io.clusterboot.internal.spring.websocket;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.DefaultSubscriptionRegistry;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.DefaultUserDestinationResolver;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationResult;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.ExecutorSubscribableChannel;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.messaging.support.NativeMessageHeaderAccessor;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.DigestUtils;
import org.springframework.util.PathMatcher;
import org.springframework.util.StringUtils;

/**
 * Connects the simple broker of this member with those of the other members through a
 * topic.
 * <p>
 * A message is published just before the broker or the handler of user destinations
 * handles it. It has then passed the interceptors of the application, and is in the order
 * that Spring keeps for local browsers. The other members pass it directly to these two
 * handlers. It enters no channel there, so it is not published again, not intercepted
 * twice, and not reordered by an executor.
 */
public final class BrokerBridge implements ExecutorChannelInterceptor, TopicListener<Message<?>> {

	/** The property that lists the destinations. */
	public static final String PROPERTY = "clusterboot.websocket.destinations";

	private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9._-]{1,100}");

	/** The local sessions. The registry lacks those without a user. */
	private final Set<String> sessions = ConcurrentHashMap.newKeySet();

	private final UserRegistryPostProcessor registry;

	private final SimpleBrokerMessageHandler broker;

	private final UserDestinationMessageHandler users;

	private final SharedDestinations destinations;

	private final DefaultTopic<Message<?>> topic;

	private final ApplicationEventPublisher events;

	private BrokerBridge(List<String> patterns, DefaultClusterTopics topics, ApplicationContext context) {
		this.broker = simpleBroker(context);
		this.registry = context.getBean(UserRegistryPostProcessor.class);
		this.users = context.getBean(UserDestinationMessageHandler.class);
		this.topic = topics.toOthers(topicName("clusterboot.websocket.", context), new BrokerMessageFormat());
		this.destinations = new SharedDestinations(patterns, matcher(this.broker), this.broker.getDestinationPrefixes(),
				userPrefix(this.users), this.topic.notices());
		this.events = context;
	}

	/**
	 * Connects the broker of an application. Call this when all singletons exist, so that
	 * the bridge is the last interceptor.
	 * @param patterns the patterns of the destinations that reach all members
	 * @param topics the topics of the node
	 * @param context the application
	 * @throws InvalidSettingException if the patterns cannot take effect
	 */
	public static void connect(List<String> patterns, DefaultClusterTopics topics, ApplicationContext context) {
		BrokerBridge bridge = new BrokerBridge(patterns, topics, context);
		// Browsers that send to the broker directly do not use the broker channel.
		for (MessageChannel channel : List.of(bridge.broker.getBrokerChannel(),
				bridge.broker.getClientInboundChannel())) {
			if (!(channel instanceof ExecutorSubscribableChannel interceptable)) {
				throw new InvalidSettingException(PROPERTY,
						"needs the channels that @EnableWebSocketMessageBroker creates, but found " + channel);
			}
			interceptable.addInterceptor(bridge);
		}
		bridge.topic.subscribe(bridge);
	}

	private static SimpleBrokerMessageHandler simpleBroker(ApplicationContext context) {
		List<AbstractBrokerMessageHandler> brokers = context.getBeanProvider(AbstractBrokerMessageHandler.class)
			.stream()
			.toList();
		if (brokers.isEmpty()) {
			throw new InvalidSettingException(PROPERTY, "needs a message broker. Add spring-boot-starter-websocket "
					+ "and @EnableWebSocketMessageBroker, or remove the property");
		}
		if (brokers.size() == 1 && brokers.get(0) instanceof SimpleBrokerMessageHandler simple) {
			return simple;
		}
		throw new InvalidSettingException(PROPERTY, "works only with the simple broker alone. A broker relay already "
				+ "carries messages between the members. Use enableSimpleBroker instead, or remove the property");
	}

	private static PathMatcher matcher(SimpleBrokerMessageHandler broker) {
		return (broker.getSubscriptionRegistry() instanceof DefaultSubscriptionRegistry registry)
				? registry.getPathMatcher() : new AntPathMatcher();
	}

	private static String userPrefix(UserDestinationMessageHandler users) {
		if (users.getUserDestinationResolver() instanceof DefaultUserDestinationResolver resolver) {
			return resolver.getDestinationPrefix();
		}
		throw new InvalidSettingException(PROPERTY, "cannot recognize the user destinations of "
				+ users.getUserDestinationResolver().getClass().getName() + ". Extend DefaultUserDestinationResolver");
	}

	static String topicName(String prefix, ApplicationContext context) {
		String application = context.getEnvironment().getProperty("spring.application.name");
		String name = StringUtils.hasText(application) ? application : "application";
		return prefix + (PLAIN_NAME.matcher(name).matches() ? name
				: DigestUtils.md5DigestAsHex(name.getBytes(StandardCharsets.UTF_8)));
	}

	/** An executor could let a disconnect overtake its connect, so this comes before. */
	@Override
	public Message<?> preSend(Message<?> message, MessageChannel channel) {
		String session = SimpMessageHeaderAccessor.getSessionId(message.getHeaders());
		SimpMessageType type = SimpMessageHeaderAccessor.getMessageType(message.getHeaders());
		if (session != null && type == SimpMessageType.CONNECT) {
			this.sessions.add(session);
		}
		else if (session != null && type == SimpMessageType.DISCONNECT) {
			this.sessions.remove(session);
		}
		return message;
	}

	@Override
	public @Nullable Message<?> beforeHandle(Message<?> message, MessageChannel channel, MessageHandler handler) {
		if (!isShared(message, handler)) {
			return message;
		}
		// Throws for a destination without a user name, which is thus never published.
		UserDestinationResult user = resolve(message);
		String session = SimpMessageHeaderAccessor.getSessionId(message.getHeaders());
		if (user == null || session == null) {
			return publish(message, channel) ? message : null;
		}
		// Only a browser's frame has attributes. Its session may have ended meanwhile.
		if (this.sessions.contains(session)
				|| SimpMessageHeaderAccessor.getSessionAttributes(message.getHeaders()) != null) {
			// A local session is the recipient, or sends to another user.
			return (user.getSessionIds().equals(Set.of(session)) || publish(message, channel)) ? message : null;
		}
		Message<?> addressed = MessageBuilder.fromMessage(message)
			.setHeader(BrokerMessageFormat.RECIPIENT, session)
			.build();
		// For a session that it lacks, Spring would use all local sessions of the user.
		return (publish(addressed, channel) && !this.registry.hasSession(user.getUser(), session)) ? message : null;
	}

	private @Nullable UserDestinationResult resolve(Message<?> message) {
		return this.users.getUserDestinationResolver().resolveDestination(message);
	}

	/** Returns whether local browsers may receive the message too. */
	private boolean publish(Message<?> message, MessageChannel channel) {
		try {
			this.topic.publish(message);
		}
		catch (UndeliveredException ex) {
			String destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
			if (ex.reason() == Reason.STOPPED) {
				this.topic.notices()
					.log(Level.INFO, "messaging.websocket-after-leave",
							"WebSocket message reaches only the browsers of this member: " + destination
									+ ". This member has left the cluster. "
									+ "If other browsers need it, send it earlier in the shutdown, as in SmartLifecycle.stop()");
				return true;
			}
			if (channel instanceof ExecutorSubscribableChannel direct && direct.getExecutor() == null) {
				throw ex;
			}
			// This is a thread of the executor, so an exception would not reach the
			// sender.
			this.topic.notices()
				.warn("messaging.websocket-dropped", "Dropped a WebSocket message: " + destination + ". "
						+ Printable.clause(ex.getMessage()) + ". No browser receives it");
			return false;
		}
		return true;
	}

	private boolean isShared(Message<?> message, MessageHandler handler) {
		MessageHeaders headers = message.getHeaders();
		String destination = SimpMessageHeaderAccessor.getDestination(headers);
		if (destination == null || SimpMessageHeaderAccessor.getMessageType(headers) != SimpMessageType.MESSAGE
				|| isResolvedCopy(headers)) {
			return false;
		}
		// Each handler of a channel receives each message, so only one of them counts.
		boolean counts = this.destinations.isOfUser(destination) ? handler instanceof UserDestinationMessageHandler
				: handler instanceof SimpleBrokerMessageHandler;
		return counts && this.destinations.containsOrWarn(destination);
	}

	/** Each member copies a message for a user to the sessions that it has. */
	private static boolean isResolvedCopy(MessageHeaders headers) {
		return NativeMessageHeaderAccessor.getFirstNativeHeader(SimpMessageHeaderAccessor.ORIGINAL_DESTINATION,
				headers) != null;
	}

	/** A message for a session must reach no other session of its user. */
	private boolean hasRecipientHere(Message<?> message) {
		String session = SimpMessageHeaderAccessor.getSessionId(message.getHeaders());
		UserDestinationResult user = (session != null && this.sessions.contains(session)) ? resolve(message) : null;
		return session == null || (user != null && user.getSessionIds().equals(Set.of(session)));
	}

	@Override
	public void onMessage(Message<?> message) {
		String destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
		if (destination != null && this.destinations.contains(destination) && hasRecipientHere(message)) {
			// Both, as on a channel: the prefixes of a broker may include that of users.
			this.broker.handleMessage(message);
			this.users.handleMessage(message);
		}
	}

	@Override
	public void onGap(TopicGapEvent gap) {
		this.events.publishEvent(gap);
	}

}
