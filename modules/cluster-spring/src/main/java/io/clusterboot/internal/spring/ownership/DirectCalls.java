package io.clusterboot.internal.spring.ownership;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutionException;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.LockName;
import io.clusterboot.internal.spring.jobs.CallLock;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.ownership.OwnedKey;

/**
 * Keeps the direct calls of a job's method apart from each other and from its runs.
 * <p>
 * A caller takes the job's {@link CallLock}, asks the leader for the owner, and asks that
 * member to yield until no run is in progress. An owner that gets the job later passes
 * through the lock before its first run. So a run costs nothing more while there is no
 * call.
 */
final class DirectCalls implements AutoCloseable {

	private static final String HANDLER = "clusterboot.jobs.yield";

	private static final String LOCK_PREFIX = "clusterboot.job:";

	private static final int MAX_LOCK_NAME = 255;

	/**
	 * Outlasts the wait after a crash of all members, so that a runner can call a job.
	 */
	private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(2);

	/** How long a call waits for a run, which may itself wait for the caller. */
	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

	/** The attempt of an owner is repeated after it, at the end of the queue. */
	private static final Duration PASSAGE_TIMEOUT = Duration.ofHours(1);

	private static final long RETRY_MS = 100;

	private final Cluster cluster;

	private final Messenger messenger;

	private final OwnershipServices services;

	private final Timer timer;

	private final Runnable registration;

	DirectCalls(Cluster cluster, Messenger messenger, OwnershipServices services, Singletons singletons) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.services = services;
		this.timer = NodeServices.of(cluster).newTimer();
		this.registration = messenger.handle(HandlerRegistration.of(HANDLER, (message) -> {
			String[] request = ((String) message.payload()).split("\n", 2);
			return singletons.yieldTo(request[1], request[0]) ? "" : "a run is in progress";
		}, String.class));
	}

	static String lockName(String singleton) {
		return LOCK_PREFIX + ((LOCK_PREFIX.length() + singleton.length() <= MAX_LOCK_NAME) ? singleton
				: UUID.nameUUIDFromBytes(singleton.getBytes(StandardCharsets.UTF_8)));
	}

	/**
	 * Waits until no run and no other call is in progress.
	 * @return what lets them begin again
	 */
	ClusterLock begin(String singleton, CallLock callLock) {
		try {
			// any thread may make the call, as it does nothing else meanwhile
			ClusterLock lock = this.services.locks().acquire(new LockName(callLock.name()), LOCK_TIMEOUT);
			try {
				awaitOwner(singleton, callLock.job());
				return lock;
			}
			catch (InterruptedException | RuntimeException | Error ex) {
				lock.close();
				throw ex;
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(
					Printable.of("A direct call of the job '" + singleton + "' was interrupted before it began"), ex);
		}
	}

	private void awaitOwner(String singleton, String job) throws InterruptedException {
		long deadline = Timer.now() + TIMEOUT.toMillis();
		String obstacle = askOwner(singleton, job);
		while (!obstacle.isEmpty()) {
			if (Timer.now() >= deadline) {
				throw new LockNotAcquiredException(LockNotAcquiredException.Reason.HELD, "A direct call of the job '"
						+ singleton + "' could not begin within " + TIMEOUT.toSeconds() + " s: " + obstacle
						+ ". If the run waits for the caller, as for rows of its transaction, call the job after the commit. Otherwise call it again later");
			}
			Thread.sleep(RETRY_MS);
			obstacle = askOwner(singleton, job);
		}
	}

	/** Returns why the call cannot begin yet; empty if it can. */
	private String askOwner(String singleton, String job) throws InterruptedException {
		try {
			OwnedKey owned = this.services.ownership()
				.owners(0)
				.get()
				.stream()
				.filter((key) -> !key.lock() && key.key().equals(singleton))
				.findFirst()
				.orElse(null);
			if (owned == null) {
				return "";
			}
			Member owner = this.cluster.state().member(owned.owner()).orElse(null);
			if (owner == null) {
				return "its owner " + owned.owner() + " is no longer a member, and may still run it";
			}
			return Objects.requireNonNullElse(this.messenger
				.<String>ask(owner.id(), HANDLER, job + "\n" + singleton, Map.of(), String.class, ANSWER_TIMEOUT)
				.get(), "");
		}
		catch (ExecutionException ex) {
			// such an owner has not started the job yet
			boolean unaware = ex.getCause() instanceof UndeliveredException undelivered
					&& undelivered.reason() == UndeliveredException.Reason.NO_HANDLER;
			return unaware ? "" : String.valueOf(ex.getCause());
		}
	}

	/** See {@link CallLock#passage}. The timer has no transaction that could keep it. */
	void pass(String lockName, Runnable action) {
		this.timer.execute(() -> attemptPassage(lockName, action));
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the callback gets each outcome
	private void attemptPassage(String lockName, Runnable action) {
		this.services.locks().acquireAsync(lockName, PASSAGE_TIMEOUT).whenComplete((lock, failure) -> {
			if (failure == null) {
				try (lock) {
					action.run();
				}
			}
			else if (!(failure instanceof LockNotAcquiredException refusal
					&& refusal.reason() == LockNotAcquiredException.Reason.STOPPED)) {
				this.timer.after(RETRY_MS, () -> attemptPassage(lockName, action));
			}
		});
	}

	@Override
	public void close() {
		this.registration.run();
		this.timer.close();
	}

}
