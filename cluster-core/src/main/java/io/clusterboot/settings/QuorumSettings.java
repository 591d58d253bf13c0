package io.clusterboot.settings;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.QuorumMode;
import org.jspecify.annotations.Nullable;

/**
 * How a group of members becomes the primary one.
 */
public final class QuorumSettings {

	private static final Duration DEFAULT_CRASH_EXPIRE_AFTER = Duration.ofSeconds(30);

	/** The default settings. */
	public static final QuorumSettings DEFAULT = builder().build();

	private final QuorumMode mode;

	private final @Nullable Duration expireAfter;

	private final @Nullable Duration crashExpireAfter;

	private final boolean keysAfterExpiry;

	private final Duration longLease;

	private QuorumSettings(Builder from) {
		if (from.crashExpireAfter != null) {
			SettingChecks.between("clusterboot.quorum.crash-expire-after", from.crashExpireAfter, Duration.ofSeconds(5),
					Duration.ofDays(1));
		}
		SettingChecks.between("clusterboot.quorum.long-lease", from.longLease, Duration.ofSeconds(10),
				Duration.ofMinutes(10));
		if (from.expireAfter != null) {
			SettingChecks.between("clusterboot.quorum.expire-after", from.expireAfter, Duration.ofSeconds(30),
					Duration.ofDays(7));
		}
		this.mode = from.mode;
		this.expireAfter = from.expireAfter;
		this.crashExpireAfter = from.crashExpireAfter;
		this.keysAfterExpiry = from.keysAfterExpiry;
		this.longLease = from.longLease;
	}

	/** Starts from the defaults. */
	public static Builder builder() {
		return new Builder();
	}

	/** Starts from these settings. */
	public Builder toBuilder() {
		return new Builder(this);
	}

	/**
	 * Returns whose votes count. A new value takes effect once all members are configured
	 * with it.
	 */
	public QuorumMode mode() {
		return this.mode;
	}

	/**
	 * Returns how long a voter must be silent before its vote expires in a group without
	 * a majority; null if it never expires.
	 */
	public @Nullable Duration expireAfter() {
		return this.expireAfter;
	}

	/**
	 * Returns how long a voter must refuse connections before its vote expires, if it
	 * {@linkplain #expiresAfterCrash() does}.
	 */
	public Duration crashExpireAfter() {
		return (this.crashExpireAfter != null) ? this.crashExpireAfter : DEFAULT_CRASH_EXPIRE_AFTER;
	}

	/**
	 * Returns whether the vote of a voter that refuses connections expires. It does not
	 * if votes never expire and {@link #crashExpireAfter()} is not set.
	 */
	public boolean expiresAfterCrash() {
		return this.expireAfter != null || this.crashExpireAfter != null;
	}

	/**
	 * Returns whether a leader grants singletons and locks although it owes its majority
	 * to expired votes. A long split then gives them two owners.
	 */
	public boolean keysAfterExpiry() {
		return this.keysAfterExpiry;
	}

	/**
	 * Returns for how long a cluster of several members without seed nodes keeps its
	 * leader while the witness is away.
	 */
	public Duration longLease() {
		return this.longLease;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof QuorumSettings that && values().equals(that.values()));
	}

	@Override
	public int hashCode() {
		return values().hashCode();
	}

	@Override
	public String toString() {
		return "QuorumSettings[mode=" + this.mode + ", expireAfter=" + this.expireAfter + ", crashExpireAfter="
				+ crashExpireAfter() + ", keysAfterExpiry=" + this.keysAfterExpiry + ", longLease=" + this.longLease
				+ "]";
	}

	private List<@Nullable Object> values() {
		return Arrays.asList(this.mode, this.expireAfter, crashExpireAfter(), expiresAfterCrash(), this.keysAfterExpiry,
				this.longLease);
	}

	/**
	 * Builds {@link QuorumSettings}. Not thread-safe.
	 */
	public static final class Builder {

		private QuorumMode mode = QuorumMode.SEEDS;

		private @Nullable Duration expireAfter = Duration.ofMinutes(10);

		private @Nullable Duration crashExpireAfter;

		private boolean keysAfterExpiry;

		private Duration longLease = Duration.ofSeconds(60);

		private Builder() {
		}

		private Builder(QuorumSettings from) {
			this.mode = from.mode;
			this.expireAfter = from.expireAfter;
			this.crashExpireAfter = from.crashExpireAfter;
			this.keysAfterExpiry = from.keysAfterExpiry;
			this.longLease = from.longLease;
		}

		/** The default is {@link QuorumMode#SEEDS}. */
		public Builder mode(QuorumMode mode) {
			this.mode = mode;
			return this;
		}

		/** From 30 s to 7 d, or null for never. The default is 10 min. */
		public Builder expireAfter(@Nullable Duration expireAfter) {
			this.expireAfter = expireAfter;
			return this;
		}

		/**
		 * From 5 s to 1 d. The default is 30 s, or never if {@link #expireAfter} is
		 * never.
		 */
		public Builder crashExpireAfter(Duration crashExpireAfter) {
			this.crashExpireAfter = crashExpireAfter;
			return this;
		}

		/** The default is false. */
		public Builder keysAfterExpiry(boolean keysAfterExpiry) {
			this.keysAfterExpiry = keysAfterExpiry;
			return this;
		}

		/** From 10 s to 10 min. The default is 60 s. */
		public Builder longLease(Duration longLease) {
			this.longLease = longLease;
			return this;
		}

		/**
		 * Creates the settings.
		 * @return the settings
		 * @throws InvalidSettingException if a value is out of range
		 */
		public QuorumSettings build() {
			return new QuorumSettings(this);
		}

	}

}
