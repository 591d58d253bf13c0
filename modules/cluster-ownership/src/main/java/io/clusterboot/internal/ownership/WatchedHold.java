package io.clusterboot.internal.ownership;

import java.time.Duration;

import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.health.WatchedWork;
import org.jspecify.annotations.Nullable;

/** The times of a lock that this process holds. */
public final class WatchedHold implements WatchedWork {

	private final HeldLock lock;

	private final @Nullable Thread thread;

	private volatile long since = System.nanoTime();

	private volatile long checkedAt = this.since;

	private volatile @Nullable Duration slowAfter;

	private volatile @Nullable Duration longestTime;

	WatchedHold(HeldLock lock, @Nullable Thread thread) {
		this.lock = lock;
		this.thread = thread;
	}

	/** Gives the hold times of its own, which count from now. */
	public void limit(Duration slowAfter, Duration longestTime) {
		if (longestTime.isNegative() || longestTime.isZero()) {
			throw new IllegalArgumentException("The longest time of a lock must be positive, but is " + longestTime);
		}
		renew();
		this.slowAfter = slowAfter;
		this.longestTime = longestTime;
	}

	void renew() {
		this.since = System.nanoTime();
		onChecked();
	}

	/** A holder that checks its lock, as a leader does, does not hang. */
	void onChecked() {
		this.checkedAt = System.nanoTime();
	}

	@Override
	public String describe() {
		return "the holder of lock '" + this.lock.name() + "'";
	}

	@Override
	public Duration age() {
		return Duration.ofNanos(System.nanoTime() - this.since);
	}

	@Override
	public @Nullable Thread thread() {
		return this.thread;
	}

	@Override
	public Duration slowAfter(WatchdogSettings settings) {
		Duration own = this.slowAfter;
		Duration usual = settings.warnAfter().plusNanos(this.checkedAt - this.since);
		return (own != null && own.compareTo(usual) > 0) ? own : usual;
	}

	@Override
	public @Nullable Duration longestTime(WatchdogSettings settings) {
		return (this.longestTime != null) ? this.longestTime : settings.maxHoldTime();
	}

	/** An open handle may be a leak, which blocks nothing after an expired lease. */
	@Override
	public boolean hasLostKey() {
		return this.lock.isLost() && this.lock.isDowned() && this.thread != null && this.thread.isAlive();
	}

	@Override
	public void interrupt() {
		this.lock.onOverdue();
	}

}
