package io.clusterboot.internal.spring.ownership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.CompoundOwner;
import io.clusterboot.internal.spring.beans.SingletonCalls;
import io.clusterboot.internal.spring.jobs.SingletonJobs;
import io.clusterboot.ownership.KeyClaim;

/**
 * The beans and jobs of one {@code @OnOneMember} name. They run while this member owns
 * the name, and it is released only when all of them have ended.
 */
final class Singleton implements CompoundOwner {

	private static final String LEASE_EXPIRED = "the lease of its member has expired or was ended by the command down";

	private static final String TIMED_OUT = "its application stops, and the time of clusterboot.shutdown-work-timeout "
			+ "has passed";

	private final String name;

	private final String role;

	private final List<OwnedBean> beans = new CopyOnWriteArrayList<>();

	private final SingletonJobs jobs;

	private final SingletonCalls calls;

	Singleton(String name, String role) {
		this.name = name;
		this.role = role;
		this.calls = new SingletonCalls(name);
		this.jobs = new SingletonJobs(name, role, this.beans::isEmpty);
	}

	String name() {
		return this.name;
	}

	String role() {
		return this.role;
	}

	SingletonJobs jobs() {
		return this.jobs;
	}

	SingletonCalls calls() {
		return this.calls;
	}

	boolean hasWork() {
		return !this.beans.isEmpty() || this.jobs.size() > 0;
	}

	Stream<String> ownedBeans() {
		return this.beans.stream().map(OwnedBean::name);
	}

	void add(OwnedBean bean) {
		this.beans.add(bean);
	}

	/** Removes a bean that has stopped. */
	void remove(OwnedBean bean) {
		this.beans.remove(bean);
	}

	/** Whether the current thread starts or stops one of the beans. */
	boolean isInLifecycleCall() {
		return this.beans.stream().anyMatch(OwnedBean::isInLifecycleCall);
	}

	void verifyNotStarted() {
		this.beans.forEach(OwnedBean::verifyNotStarted);
	}

	private List<OwnedBean> beansByPhase() {
		return this.beans.stream().sorted(Comparator.comparingInt(OwnedBean::phase)).toList();
	}

	@Override
	public void onGranted(KeyClaim claim) {
		if (!awaitUnlessInterrupted(this.jobs.prepare(claim))) {
			// the key is revoked next
			return;
		}
		beansByPhase().forEach(OwnedBean::start);
		this.calls.open(() -> claim.isOwner() && hasWork() && this.beans.stream().allMatch(OwnedBean::isStarted));
		this.jobs.start(claim);
	}

	/**
	 * Waits for the jobs and the calls, and then stops the beans in reverse order. After
	 * the end of the lease or of the time for a shutdown, the jobs are interrupted, and
	 * nothing waits for anything else before it stops. After a failure, a further call
	 * stops what is left.
	 */
	@Override
	public void onRevoked(KeyClaim claim) {
		List<CompletableFuture<Void>> ends = new ArrayList<>();
		ends.add(this.jobs.stop());
		boolean inTurn = claim.isOwner() && awaitUnlessInterrupted(ends.get(0));
		if (!inTurn) {
			this.jobs.interrupt(claim.isOwner() ? TIMED_OUT : LEASE_EXPIRED);
		}
		CompletableFuture<Void> answered = this.calls.close();
		inTurn = inTurn && awaitUnlessInterrupted(answered);
		this.calls.cancelStreams();
		int running = this.calls.running();
		List<OwnedBean> beans = beansByPhase();
		for (int i = beans.size() - 1; i >= 0; i--) {
			CompletableFuture<Void> end = beans.get(i).stop(false);
			ends.add(end);
			inTurn = inTurn && awaitUnlessInterrupted(end);
		}
		if (running > 0) {
			Loggers.OWNERSHIP.warn(
					"Calls still run while their singleton stops: '{}', {} calls. They may overlap the next instance, unless stop() ends them. "
							+ "Let stop() end such calls, or shorten them",
					this.name, running);
		}
		ends.forEach(CompletableFuture::join);
		Thread.interrupted();
		this.jobs.handOver();
	}

	/** Returns false if the lease or the time for the shutdown ends first. */
	private static boolean awaitUnlessInterrupted(CompletableFuture<Void> end) {
		try {
			end.get();
			return true;
		}
		catch (InterruptedException ex) {
			return false;
		}
		catch (ExecutionException ex) {
			// the other beans stop too, before the failure of this one is thrown
			return true;
		}
	}

}
