package io.clusterboot.internal.feature;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.health.VitalTimer;
import io.clusterboot.internal.health.Watchdog;
import org.jspecify.annotations.Nullable;

/** The thread of some timers. It runs while one of them is open and has tasks. */
final class TimerThread {

	private static final long IDLE_SECONDS = 10;

	private final String name;

	private final Watchdog watchdog;

	private @Nullable VitalTimer executor;

	private int openTimers;

	TimerThread(String name, Watchdog watchdog) {
		this.name = name;
		this.watchdog = watchdog;
	}

	synchronized ScheduledExecutorService acquire() {
		if (this.executor == null) {
			this.executor = new VitalTimer(this.name);
			this.executor.setRemoveOnCancelPolicy(true);
			this.executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
			this.executor.allowCoreThreadTimeOut(true);
			this.executor.reportTo(this.watchdog);
		}
		this.openTimers++;
		return this.executor;
	}

	synchronized void release() {
		if (--this.openTimers == 0 && this.executor != null) {
			this.executor.shutdownNow();
			this.executor = null;
		}
	}

}
