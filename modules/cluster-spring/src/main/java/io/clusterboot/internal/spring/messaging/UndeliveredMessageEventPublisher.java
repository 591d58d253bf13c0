package io.clusterboot.internal.spring.messaging;

import io.clusterboot.messaging.MessageUndeliveredEvent;
import io.clusterboot.messaging.Messenger;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes a {@link MessageUndeliveredEvent} for each lost message. Starts once all
 * listener beans exist, and stops before they are destroyed.
 */
public final class UndeliveredMessageEventPublisher implements SmartInitializingSingleton, DisposableBean {

	private final Messenger messenger;

	private final ApplicationEventPublisher publisher;

	private volatile boolean stopped;

	public UndeliveredMessageEventPublisher(Messenger messenger, ApplicationEventPublisher publisher) {
		this.messenger = messenger;
		this.publisher = publisher;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.messenger.onUndelivered(this::publish);
	}

	private void publish(MessageUndeliveredEvent event) {
		if (!this.stopped) {
			this.publisher.publishEvent(event);
		}
	}

	@Override
	public void destroy() {
		this.stopped = true;
	}

}
