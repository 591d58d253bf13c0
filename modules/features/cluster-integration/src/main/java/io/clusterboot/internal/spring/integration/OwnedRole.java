package io.clusterboot.internal.spring.integration;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.CompoundOwner;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.Ownership;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.integration.channel.AbstractExecutorChannel;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/**
 * One role of Spring Integration. It publishes the events on which Spring Integration
 * starts and stops the endpoints. An endpoint stops without waiting for its work, so this
 * class keeps track of the work, and returns the key when it has ended.
 */
final class OwnedRole implements CompoundOwner {

	private final String name;

	private final RoleEndpoints endpoints;

	private final RoleStart start;

	private final ApplicationEventPublisher publisher;

	private final Ownership ownership;

	private final Duration timeout;

	private final RunningWork work = new RunningWork();

	private final MethodInterceptor polls = this::poll;

	private final Map<AbstractExecutorChannel, ChannelWork> channels = new ConcurrentHashMap<>();

	/** The claim under which a poll may begin; null if none may. */
	private volatile @Nullable KeyClaim polling;

	/** Whether the endpoints are meant to run. */
	private boolean owned;

	/** Whether the application has yet to learn of the end. Used by the claim only. */
	private boolean announced;

	OwnedRole(String name, RoleEndpoints endpoints, RoleStart start, ApplicationEventPublisher publisher,
			Ownership ownership, Duration timeout) {
		this.name = name;
		this.endpoints = endpoints;
		this.start = start;
		this.publisher = publisher;
		this.ownership = ownership;
		this.timeout = timeout;
	}

	String key() {
		return "role:" + this.name;
	}

	void guard() {
		this.endpoints.guard(this.polls);
		for (AbstractExecutorChannel channel : this.endpoints.executorChannels()) {
			ChannelWork tasks = this.channels.computeIfAbsent(channel, (key) -> new ChannelWork(channel, this.work));
			if (!channel.getInterceptors().contains(tasks)) {
				channel.addInterceptor(0, tasks);
			}
		}
	}

	synchronized void stopUnlessOwned() {
		if (!this.owned) {
			this.endpoints.stopEndpoints();
		}
	}

	/** Only a poller can be kept from working once it has been started. */
	void checkExplicitStart() {
		Set<String> unguarded = this.endpoints.withoutPolls();
		if (!unguarded.isEmpty()) {
			throw new IllegalStateException("context.start() would start " + unguarded + " of the role '" + this.name
					+ "' on each member. Use context.restart(), which leaves them to the owner of the role");
		}
	}

	/** Fails if the context has started a component that is not an endpoint. */
	synchronized void checkStopped() {
		stopUnlessOwned();
		Set<String> running = this.owned ? Set.of() : this.endpoints.running();
		if (!running.isEmpty()) {
			throw new IllegalStateException(running + " of the role '" + this.name
					+ "' would run on each member. Return false from isAutoStartup()");
		}
	}

	/** A result of null tells the poller that there are no messages. */
	private @Nullable Object poll(MethodInvocation poll) throws Throwable {
		// Before the check, so that a hand-over either waits for this poll or prevents
		// it.
		this.work.enter();
		try {
			KeyClaim claim = this.polling;
			return (claim != null && claim.isOwner()) ? poll.proceed() : null;
		}
		finally {
			this.work.exit();
		}
	}

	@Override
	public void onGranted(KeyClaim claim) throws InterruptedException {
		// The application may have added endpoints, or replaced the advice of one.
		guard();
		setOwned(true);
		this.polling = claim;
		this.announced = true;
		this.start.run(new OnGrantedEvent(this, new RoleContext(claim), this.name));
	}

	/**
	 * Polls and queued messages end before the endpoints stop, because they may need the
	 * other endpoints, and because stopping a poller interrupts it.
	 */
	@Override
	public void onRevoked(KeyClaim claim) {
		this.polling = null;
		boolean inTime = false;
		try {
			inTime = drainsInTime(claim);
		}
		finally {
			stop(claim, inTime);
		}
	}

	/** Returns false if the lease or the timeout ends before the accepted messages. */
	private boolean drainsInTime(KeyClaim claim) {
		long deadline = deadline();
		if (!endsInTime(claim, deadline)) {
			return false;
		}
		if (this.channels.isEmpty()) {
			return true;
		}
		this.endpoints.stopMessageDriven();
		try {
			// Each round takes the messages at least one channel further.
			for (int round = 0; round < this.channels.size(); round++) {
				boolean begun = true;
				for (ChannelWork channel : this.channels.values()) {
					begun &= claim.isOwner() && channel.awaitBegin(deadline);
				}
				if (!begun || !endsInTime(claim, deadline)) {
					return false;
				}
			}
			return true;
		}
		catch (InterruptedException ex) {
			return false;
		}
	}

	private void stop(KeyClaim claim, boolean inTime) {
		if (!inTime) {
			this.work.interrupt();
		}
		setOwned(false);
		try {
			announceEnd(claim);
		}
		finally {
			// A listener may have failed before Spring Integration got the event.
			this.endpoints.stopAll();
			if (!inTime || !endsInTime(claim, deadline())) {
				this.work.interruptAndAwaitEnd();
			}
		}
		Set<String> running = this.endpoints.running();
		if (!running.isEmpty()) {
			throw new IllegalStateException(running + " of the role '" + this.name
					+ "' did not stop. Spring Integration has logged the cause, or isRunning() stays true");
		}
	}

	private void announceEnd(KeyClaim claim) {
		if (!this.announced) {
			return;
		}
		try {
			this.publisher.publishEvent(new OnRevokedEvent(this, new RoleContext(claim), this.name));
			this.announced = false;
		}
		catch (RuntimeException ex) {
			this.announced = false;
			Loggers.OWNERSHIP.warn("A listener for the end of the role '{}' failed. Its endpoints stop as planned",
					this.name, ex);
		}
	}

	/** Returns false if the lease or the timeout ends before the running work. */
	private boolean endsInTime(KeyClaim claim, long deadline) {
		try {
			return claim.isOwner() && this.work.awaitEnd(deadline);
		}
		catch (InterruptedException ex) {
			return false;
		}
	}

	private long deadline() {
		return System.nanoTime() + this.timeout.toNanos();
	}

	private synchronized void setOwned(boolean owned) {
		this.owned = owned;
	}

	private final class RoleContext implements Context {

		private final KeyClaim claim;

		private RoleContext(KeyClaim claim) {
			this.claim = claim;
		}

		@Override
		public boolean isLeader() {
			return this.claim.isOwner();
		}

		@Override
		@SuppressWarnings("FutureReturnValueIgnored") // without another member, it stays
		public void yield() {
			OwnedRole.this.ownership.move(this.claim.key(), null);
		}

		@Override
		public String getRole() {
			return OwnedRole.this.name;
		}

	}

}
