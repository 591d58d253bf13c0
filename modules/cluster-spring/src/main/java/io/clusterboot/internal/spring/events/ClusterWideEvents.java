package io.clusterboot.internal.spring.events;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.spring.events.ListenerContexts.ReceivedEvent;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.topics.TopicsHolder;
import io.clusterboot.internal.spring.transactions.OpenTransactions;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicSubscription;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Connects an application context and its descendants to the topic of
 * {@link ClusterWide @ClusterWide} events. Its ancestors only receive: a parent cannot
 * tell its own events from those that its children pass on. It opens the topic, and
 * subscribes to it, when it finds or sees the first such event.
 * <p>
 * It is the first listener, and runs on the thread of the publisher. So it sees the
 * transaction, and an event precedes those that its local listeners publish.
 */
public final class ClusterWideEvents implements GenericApplicationListener, SmartInitializingSingleton, DisposableBean {

	private static final String TOPIC = "clusterboot.events";

	private static final String MESSAGING_ENABLED = "clusterboot.messaging.enabled";

	private final ConfigurableApplicationContext context;

	private final List<String> packages;

	private final List<ListenerSignature> signatures = new CopyOnWriteArrayList<>();

	private final ListenerContexts listeners = new ListenerContexts();

	private final OpenTransactions unseen = new OpenTransactions();

	private volatile @Nullable Channel channel;

	/** Read at the start, because a context that closes no longer hands out beans. */
	private volatile @Nullable Engine engine;

	/** Whether the types that listeners receive are known. */
	private volatile boolean started;

	private volatile boolean hasListeners;

	private volatile boolean stopped;

	/**
	 * Creates the connection.
	 * @param context the context of the cluster
	 * @param packages the packages of the application
	 */
	public ClusterWideEvents(ConfigurableApplicationContext context, List<String> packages) {
		this.context = context;
		this.packages = packages;
	}

	/**
	 * Runs after Spring has registered the listener methods, and before the node joins.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		this.engine = findEngine();
		if (this.engine == null && !isMessagingEnabled()) {
			// not for the node of a parent context, which may have messaging
			this.context.getBeansOfType(ClusterHolder.class, false, false)
				.values()
				.forEach((node) -> DefaultClusterTopics.declareUnused(node.cluster()));
		}
		for (ApplicationContext each = this.context; each != null; each = each.getParent()) {
			listenIn(each);
		}
		if (this.channel != null) {
			ReactiveTransactions.observeAll(this.context, this.unseen);
		}
		this.started = true;
	}

	/** Adds the types and the listeners of a context. */
	private void listenIn(ApplicationContext context) {
		if (!ListenerContexts.hasMulticaster(context)) {
			return;
		}
		this.listeners.add(context);
		List<ListenerSignature> declared = ListenerSignature.in((AbstractApplicationContext) context, this.packages);
		this.signatures.addAll(declared);
		EventTypeFinder finder = new EventTypeFinder(context, this.packages);
		if (!finder.needsSearch(declared)) {
			return;
		}
		List<Class<?>> types = finder.find(declared);
		for (Class<?> type : types) {
			Channel channel = channelFor(type);
			channel.types.add(type);
			channel.unknown.declare(type);
			if (declared.stream().anyMatch((signature) -> signature.accepts(type))) {
				this.hasListeners = true;
			}
		}
		declared.stream()
			.filter((signature) -> signature.needsTransaction() && types.stream().anyMatch(signature::accepts))
			.map(ListenerSignature::listener)
			.distinct()
			.forEach(ClusterWideEvents::warnOfTransaction);
	}

	/** Returns whether a listener receives events of other members. */
	public boolean hasListeners() {
		return this.hasListeners;
	}

	private static void warnOfTransaction(String listener) {
		Loggers.MESSAGING.warn("Listener runs only on the member that publishes a @ClusterWide event: {}. Other "
				+ "members receive the event without a transaction. That is correct for work that should happen "
				+ "once. For work on each member, use @EventListener", listener);
	}

	@Override
	public boolean supportsEventType(ResolvableType eventType) {
		Class<?> type = eventType.toClass();
		return PayloadApplicationEvent.class.isAssignableFrom(type) || type == ContextRefreshedEvent.class
				|| type == ContextClosedEvent.class || EventTypeFinder.isClusterWide(type);
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ContextRefreshedEvent refreshed) {
			ApplicationContext descendant = refreshed.getApplicationContext();
			if (!this.stopped && descendant != this.context && descendant instanceof AbstractApplicationContext known) {
				listenIn(known);
				// Spring has cleared them before this event, and a search fills them
				// again.
				known.clearResourceCaches();
			}
		}
		else if (event instanceof ContextClosedEvent closed) {
			// This context receives events until the node has left.
			if (closed.getApplicationContext() != this.context) {
				this.listeners.remove(closed.getApplicationContext());
			}
		}
		else if (!(event instanceof ReceivedEvent)) {
			forward((event instanceof PayloadApplicationEvent<?> holder) ? holder.getPayload() : event,
					event.getSource());
		}
	}

	private void forward(Object event, Object source) {
		Class<?> type = EventTypes.of(event);
		if (!EventTypeFinder.isClusterWide(type)) {
			return;
		}
		if (this.stopped) {
			throw new UndeliveredException(Reason.STOPPED,
					"this member has stopped, so it cannot publish " + type.getName(), false);
		}
		Channel channel = channelFor(type);
		channel.afterCommit.requireKnownTransaction(type, source);
		Runnable send;
		try {
			channel.types.add(type);
			if (this.started && !channel.unknown.isDeclared(type)) {
				refuseIfListenersWouldMiss(type);
			}
			// Encodes at once, so that a failure rolls the transaction back.
			send = channel.topic.prepare(event);
		}
		catch (RuntimeException ex) {
			// The application may catch this and commit, or never see it.
			if (!channel.afterCommit.defer(channel.topic::sendGap, source)
					&& ListenerContexts.hasErrorHandler(this.context)) {
				channel.topic.sendGap();
			}
			throw ex;
		}
		if (!channel.afterCommit.defer(send, source)) {
			send.run();
		}
	}

	/** Other replicas have the same listeners, and have not found the type either. */
	private void refuseIfListenersWouldMiss(Class<?> type) {
		for (ListenerSignature signature : this.signatures) {
			if (signature.accepts(type) && !signature.needsTransaction()) {
				throw new InvalidEventTypeException(type,
						"cannot reach " + signature.listener() + " on other members, as it was not found at the start",
						"Name it in a listener, or add its package with @AutoConfigurationPackage");
			}
		}
	}

	/** Returns the channel, which a type needs. Beans are created outside of the lock. */
	private Channel channelFor(Class<?> type) {
		Channel open = this.channel;
		if (open != null) {
			return open;
		}
		Engine engine = this.started ? this.engine : findEngine();
		if (engine == null) {
			throw withoutTopics(type);
		}
		ReactiveTransactions.propagate(this.context, "@ClusterWide events");
		if (this.started) {
			ReactiveTransactions.observeAll(this.context, this.unseen);
		}
		synchronized (this) {
			open = this.channel;
			if (open == null) {
				open = new Channel(engine, this.listeners, this.context, this.signatures, this.unseen, this.started);
				this.channel = open;
			}
			return open;
		}
	}

	private @Nullable Engine findEngine() {
		DefaultClusterTopics topics = TopicsHolder.topicsIn(this.context);
		return (topics != null)
				? new Engine(topics, this.context.getBean(Codecs.class), ClusterHolder.clusterIn(this.context)) : null;
	}

	private boolean isMessagingEnabled() {
		return this.context.getEnvironment().getProperty(MESSAGING_ENABLED, Boolean.class, true);
	}

	private RuntimeException withoutTopics(Class<?> type) {
		if (!isMessagingEnabled()) {
			return new InvalidSettingException(MESSAGING_ENABLED, "is false, so the @ClusterWide event "
					+ type.getName() + " cannot reach other members. Enable messaging, or remove the annotation");
		}
		return new InvalidEventTypeException(type, "needs the ClusterTopics bean of the auto-configuration",
				"Do not exclude or replace this bean and its transport, or remove the annotation");
	}

	/**
	 * Spring has just removed this listener, and destroys most other beans later. It
	 * returns to fail their events.
	 */
	@Override
	public void destroy() {
		this.stopped = true;
		this.context.addApplicationListener(this);
		Channel open = this.channel;
		if (open != null) {
			open.subscription.close();
		}
	}

	private record Engine(DefaultClusterTopics topics, Codecs codecs, Cluster cluster) {
	}

	/** The open topic. */
	private static final class Channel {

		private final UnknownTypes unknown;

		private final EventTypes types;

		private final DefaultTopic<Object> topic;

		private final AfterCommit afterCommit;

		private final TopicSubscription subscription;

		Channel(Engine engine, ListenerContexts listeners, ApplicationContext context,
				List<ListenerSignature> signatures, OpenTransactions unseen, boolean late) {
			ListenerContexts.requireAccessToMulticasters();
			this.unknown = new UnknownTypes(context.getEnvironment().getProperty("spring.application.name", ""),
					engine.cluster(), signatures);
			this.types = new EventTypes(engine.codecs(), this.unknown, NodeServices.of(engine.cluster()).offers());
			this.topic = engine.topics().toOthers(TOPIC, this.types);
			this.afterCommit = new AfterCommit(this.topic, unseen, context, late);
			this.subscription = this.topic.subscribe(listeners);
		}

	}

}
