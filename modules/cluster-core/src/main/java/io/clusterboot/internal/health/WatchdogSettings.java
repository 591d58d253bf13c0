package io.clusterboot.internal.health;

import java.time.Duration;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

/** The settings of the {@link Watchdog}. A longest time is null if there is none. */
public record WatchdogSettings(Duration warnAfter, @Nullable Duration maxRunTime, @Nullable Duration maxHoldTime,
		@Nullable Duration maxCallTime, Duration gracePeriod) {

	/** The default settings. */
	public static final WatchdogSettings DEFAULT = new WatchdogSettings(Duration.ofMinutes(1), null, null, null,
			Duration.ofMinutes(1));

	public WatchdogSettings {
		check("warn-after", warnAfter);
		check("max-run-time", maxRunTime);
		check("max-hold-time", maxHoldTime);
		check("max-call-time", maxCallTime);
		check("grace-period", gracePeriod);
	}

	private static void check(String property, @Nullable Duration time) {
		if (time != null && (time.compareTo(Duration.ofMillis(1)) < 0 || time.toDays() > 36_500)) {
			throw new InvalidSettingException("clusterboot.watchdog." + property, "must be between 1ms and 36500d");
		}
	}

}
