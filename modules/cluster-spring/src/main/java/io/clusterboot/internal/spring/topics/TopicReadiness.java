package io.clusterboot.internal.spring.topics;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.topics.DefaultClusterTopics;

/**
 * Delays the readiness of the application until its subscriptions are ready, so that it
 * takes no traffic while it could miss an event unnoticed. Spring Boot reports readiness
 * after the listeners of {@link ApplicationReadyEvent} have returned.
 */
public final class TopicReadiness implements ApplicationListener<ApplicationReadyEvent>, Ordered {

	private static final long TIMEOUT_S = 5;

	private final DefaultClusterTopics topics;

	public TopicReadiness(DefaultClusterTopics topics) {
		this.topics = topics;
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		try {
			this.topics.ready().get(TIMEOUT_S, TimeUnit.SECONDS);
		}
		catch (TimeoutException ex) {
			Loggers.MESSAGING.info("The subscriptions to topics are not ready after {} s, because this node is not "
					+ "a member yet or a member has not answered. The application starts, and they become ready "
					+ "in the background", TIMEOUT_S);
			this.topics.reportLateReadiness();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("Cannot wait for the subscriptions to topics", ex);
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/** Listeners of the application that publish or subscribe come after the wait. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
