package io.clusterboot.internal.ownership;

import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.WatchedWork;
import org.jspecify.annotations.Nullable;

/**
 * Is notified of what happens to a claim, in order. The methods must return at once, as
 * they delay all claims of the process.
 */
public interface ClaimListener {

	/** Whether work runs under the key, which must end before this process leaves. */
	default boolean isWorking() {
		return true;
	}

	/** Returns what the watchdog checks at the moment; null for nothing. */
	default @Nullable WatchedWork work() {
		return null;
	}

	/** Comes directly before {@link #onGranted}. */
	default void onVacancy(Vacancy vacancy) {
	}

	/** See {@link SessionOutput.Granted}. */
	void onGranted(long token, Checkpoint checkpoint, boolean released);

	/** See {@link SessionOutput.Waiting}. */
	default void onWaiting(Message.@Nullable KeyState owner) {
	}

	/** Free keys wait. The news is repeated while they do. */
	default void onDelay(KeyDelay delay) {
	}

	/** See {@link SessionOutput.Recalled}. */
	default void onRecalled() {
	}

	/** See {@link SessionOutput.Lost}. */
	void onLost();

	/** The process has no room for the lock. See also {@link SessionOutput.Refused}. */
	default void onRefused() {
		onLost();
	}

	/**
	 * This node stops. The claim gets no key from now on, and work that still runs must
	 * be interrupted.
	 */
	void onStopped();

	/** See {@link SessionOutput.BackedUp}. */
	default void onBackedUp(long checkpoint) {
	}

}
