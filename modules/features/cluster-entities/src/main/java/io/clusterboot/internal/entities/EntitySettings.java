package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.entities.protocol.MailboxLimits;

/**
 * The settings of entities.
 *
 * @param timeout how long a caller waits
 * @param limits the limits of a host
 */
public record EntitySettings(Duration timeout, MailboxLimits limits) {

	/** The default settings. */
	public static final EntitySettings DEFAULT = new EntitySettings(Duration.ofSeconds(15), MailboxLimits.DEFAULT);

	/**
	 * Checks the values.
	 * @throws InvalidSettingException if one is out of range
	 */
	public EntitySettings {
		check("timeout", TimeUnit.MILLISECONDS.convert(timeout), 100, Duration.ofHours(1).toMillis(), " ms");
		check("max-instances", limits.instances(), 1, 100_000_000, "");
		check("mailbox-size", limits.queuedCalls(), 1, 10_000, "");
		check("queue-size", limits.bytes(), 64 * 1024, 1024 * 1024 * 1024, " bytes");
		check("concurrency", limits.calls(), 1, 100_000, "");
		check("activation-concurrency", limits.activations(), 1, 10_000, "");
	}

	private static void check(String property, long value, long least, long most, String unit) {
		if (value < least || value > most) {
			throw new InvalidSettingException("clusterboot.entities." + property,
					value + unit + " is out of range, it must be between " + least + " and " + most + unit);
		}
	}

}
