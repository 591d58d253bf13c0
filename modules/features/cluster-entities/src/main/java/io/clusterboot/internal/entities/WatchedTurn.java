package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.Objects;

import io.clusterboot.internal.entities.protocol.Turn;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.health.WatchedWork;
import org.jspecify.annotations.Nullable;

/**
 * A turn that runs.
 *
 * @param timeout how long its caller waits
 */
record WatchedTurn(Turn turn, EntityInstance instance, EntityWorkers workers, Duration timeout) implements WatchedWork {

	@Override
	public String describe() {
		return "entity " + this.turn.mailbox() + " (" + this.turn + ")";
	}

	@Override
	public Duration age() {
		return Duration.ofMillis(Timer.now() - this.turn.startedAt());
	}

	@Override
	public @Nullable Thread thread() {
		return this.workers.call((now) -> this.turn.hasThread() ? this.instance.thread : null);
	}

	@Override
	public Duration slowAfter(WatchdogSettings settings) {
		return Objects.requireNonNullElse(this.instance.type.maxCallTime(),
				(this.timeout.compareTo(settings.warnAfter()) < 0) ? this.timeout : settings.warnAfter());
	}

	@Override
	public @Nullable Duration longestTime(WatchdogSettings settings) {
		Duration own = this.instance.type.maxCallTime();
		return (own != null) ? own : settings.maxCallTime();
	}

	@Override
	public boolean hasLostKey() {
		return this.turn.isAborted();
	}

	@Override
	public void interrupt() {
		this.workers.run((now) -> this.turn.interruptThread());
	}

}
