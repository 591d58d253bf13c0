package io.clusterboot.internal.sharing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.clusterboot.NodeId;
import io.clusterboot.messaging.Failover;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;

/** What one member asks the others about a subject, on behalf of an operator. */
public enum Question {

	/** The subject is the name of a cache. */
	CACHE("clusterboot.find.cache", false),

	/** The subject is a type, a comma and an id. Stuck calls may occupy all threads. */
	ENTITY("clusterboot.find.entity", true);

	private final String handler;

	private final boolean onEventLoop;

	Question(String handler, boolean onEventLoop) {
		this.handler = handler;
		this.onEventLoop = onEventLoop;
	}

	/** Answers from now on, and returns what ends that. */
	public Runnable answer(Messenger messenger, Function<String, List<Finding>> findings) {
		HandlerRegistration registration = HandlerRegistration.of(this.handler,
				(message) -> Finding.format(findings.apply((String) message.payload())), String.class);
		return messenger.handle(this.onEventLoop ? registration.runningOnEventLoop() : registration);
	}

	/** A member that does not have the subject returns no finding. */
	public CompletableFuture<List<Finding>> ask(NodeId member, String subject, Messenger messenger, Duration timeout) {
		return messenger.<String>ask(member, this.handler, subject, Map.of(), String.class, timeout, Failover.ALWAYS)
			.thenApply((text) -> (text != null) ? Finding.parse(text) : List.of());
	}

}
