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

/**
 * What one member asks the others about a subject, on behalf of an operator.
 *
 * @param handler the name of the handler, which all versions must keep
 * @param onEventLoop whether the answer needs no worker thread, and never blocks
 */
public record Question(String handler, boolean onEventLoop) {

	/** The subject is the name of a cache. A node without Spring also answers it. */
	public static final Question CACHE = new Question("clusterboot.find.cache", false);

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
