package io.clusterboot.internal.ownership;

import java.time.Duration;

import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.health.WatchedWork;
import org.jspecify.annotations.Nullable;

/** A singleton that has lost its key at a time in ns, and has yet to stop. */
record LostSingleton(SingletonClaim claim, long since) implements WatchedWork {

	@Override
	public String describe() {
		return "the stop of singleton '" + this.claim.key() + "'";
	}

	@Override
	public Duration age() {
		return Duration.ofNanos(System.nanoTime() - this.since);
	}

	@Override
	public @Nullable Thread thread() {
		return this.claim.runningThread();
	}

	@Override
	public Duration slowAfter(WatchdogSettings settings) {
		return settings.gracePeriod();
	}

	@Override
	public @Nullable Duration longestTime(WatchdogSettings settings) {
		return null;
	}

	@Override
	public boolean hasLostKey() {
		return true;
	}

	@Override
	public void interrupt() {
		this.claim.interrupt();
	}

}
