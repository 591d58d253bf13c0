package io.clusterboot.settings;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.QuorumMode;
import org.jspecify.annotations.Nullable;

/**
 * The settings that determine how a group of members becomes the primary group.
 */
public final class QuorumSettings {

	private static final Duration DEFAULT_CRASH_EXPIRE_AFTER = Duration.ofSeconds(30);

	/** The default settings. */
	public static final QuorumSettings DEFAULT = builder().build();

	/** A private copy of the builder, which never changes. */
	private final Builder values;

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
		this.values = new Builder(from);
	}

	/** Returns a builder with the defaults. */
	public static Builder builder() {
		return new Builder();
	}

	/** Returns a builder with these settings. */
	public Builder toBuilder() {
		return new Builder(this.values);
	}

	/**
	 * Returns whose votes count. A new value takes effect once all members are configured
	 * with it.
	 */
	public QuorumMode mode() {
		return this.values.mode;
	}

	/**
	 * Returns how long a voter must be silent before its vote expires in a group without
	 * a majority; null if the vote never expires.
	 */
	public @Nullable Duration expireAfter() {
		return this.values.expireAfter;
	}

	/**
	 * Returns how long a voter must refuse connections before its vote expires. The time
	 * applies only if {@link #expiresAfterCrash()} is true.
	 */
	public Duration crashExpireAfter() {
		return (this.values.crashExpireAfter != null) ? this.values.crashExpireAfter : DEFAULT_CRASH_EXPIRE_AFTER;
	}

	/**
	 * Returns whether a voter's vote expires when the voter refuses connections. The
	 * result is false only if {@link #expireAfter()} is null and
	 * {@link #crashExpireAfter()} was not set.
	 */
	public boolean expiresAfterCrash() {
		return this.values.expireAfter != null || this.values.crashExpireAfter != null;
	}

	/**
	 * Returns whether a leader grants singletons and locks even if it has a majority only
	 * because votes have expired. In a long split, a singleton or a lock can then have
	 * two owners.
	 */
	public boolean keysAfterExpiry() {
		return this.values.keysAfterExpiry;
	}

	/**
	 * Returns for how long a cluster of several members without seed nodes keeps its
	 * leader while the witness is unavailable.
	 */
	public Duration longLease() {
		return this.values.longLease;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof QuorumSettings that && asList().equals(that.asList()));
	}

	@Override
	public int hashCode() {
		return asList().hashCode();
	}

	@Override
	public String toString() {
		return "QuorumSettings[mode=" + this.values.mode + ", expireAfter=" + this.values.expireAfter
				+ ", crashExpireAfter=" + crashExpireAfter() + ", keysAfterExpiry=" + this.values.keysAfterExpiry
				+ ", longLease=" + this.values.longLease + "]";
	}

	private List<@Nullable Object> asList() {
		return Arrays.asList(this.values.mode, this.values.expireAfter, crashExpireAfter(), expiresAfterCrash(),
				this.values.keysAfterExpiry, this.values.longLease);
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

		private Builder(Builder from) {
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
		 * From 5 s to 1 d. The default is 30 s. If {@link #expireAfter} is null, however,
		 * the vote by default never expires.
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
