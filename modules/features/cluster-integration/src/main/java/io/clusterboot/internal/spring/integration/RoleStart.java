package io.clusterboot.internal.spring.integration;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.integration.leader.event.OnGrantedEvent;

/**
 * Starts the components of a role, and fails unless all of them run. Spring Integration
 * only logs the failure of a component.
 */
final class RoleStart implements ApplicationListener<OnGrantedEvent> {

	private static final long CHECK_INTERVAL_MS = 20;

	private final String role;

	private final RoleEndpoints endpoints;

	private final ApplicationEventPublisher publisher;

	private final Duration timeout;

	/** The thread on which the multicaster has last delivered the event of this role. */
	private volatile @Nullable Thread deliveredOn;

	RoleStart(String role, RoleEndpoints endpoints, ApplicationEventPublisher publisher, Duration timeout) {
		this.role = role;
		this.endpoints = endpoints;
		this.publisher = publisher;
		this.timeout = timeout;
	}

	/** Publishes the event on which Spring Integration starts the components. */
	void run(OnGrantedEvent event) throws InterruptedException {
		Set<String> pending = new TreeSet<>(this.endpoints.names());
		this.publisher.publishEvent(event);
		// A second attempt reveals a failure at once, with its cause.
		// It must not overtake an asynchronous event, which would then start endpoints
		// after the hand-over.
		if (Thread.currentThread().equals(this.deliveredOn)) {
			pending.removeAll(this.endpoints.startEndpoints());
		}
		awaitRunning(pending);
	}

	@Override
	public void onApplicationEvent(OnGrantedEvent event) {
		if (this.role.equals(event.getRole())) {
			this.deliveredOn = Thread.currentThread();
		}
	}

	private void awaitRunning(Set<String> pending) throws InterruptedException {
		long deadline = System.nanoTime() + this.timeout.toNanos();
		pending.removeAll(this.endpoints.running());
		while (!pending.isEmpty()) {
			if (System.nanoTime() - deadline >= 0) {
				throw new IllegalStateException(
						pending + " of the role '" + this.role + "' did not start within " + this.timeout.toSeconds()
								+ " s. Spring Integration has logged the cause, or isRunning() stays false");
			}
			Thread.sleep(CHECK_INTERVAL_MS);
			pending.removeAll(this.endpoints.running());
		}
	}

}
