package io.clusterboot.settings;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

/**
 * The settings that determine when the primary group removes unreachable members.
 */
public final class DowningSettings {

	/** The default settings. */
	public static final DowningSettings DEFAULT = builder().build();

	/** A private copy of the builder, which never changes. */
	private final Builder values;

	private DowningSettings(Builder from) {
		if (from.stableAfter != null) {
			SettingChecks.between("clusterboot.downing.stable-after", from.stableAfter, Duration.ofSeconds(1),
					Duration.ofHours(1));
		}
		SettingChecks.between("clusterboot.downing.crash-stable-after", from.crashStableAfter, Duration.ZERO,
				Duration.ofHours(1));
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
	 * Returns how long members must be unreachable before the leader removes them; null
	 * if that time is derived from the size of the cluster.
	 */
	public @Nullable Duration stableAfter() {
		return this.values.stableAfter;
	}

	/**
	 * Returns how long members must be unreachable before the leader removes them, if all
	 * of them refuse connections.
	 */
	public Duration crashStableAfter() {
		return this.values.crashStableAfter;
	}

	/**
	 * Returns whether to remove members if some of the reachable members cannot reach
	 * each other. As few members as possible are removed.
	 */
	public boolean downIndirectlyConnected() {
		return this.values.downIndirectlyConnected;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof DowningSettings that && asList().equals(that.asList()));
	}

	@Override
	public int hashCode() {
		return asList().hashCode();
	}

	@Override
	public String toString() {
		return "DowningSettings[stableAfter=" + this.values.stableAfter + ", crashStableAfter="
				+ this.values.crashStableAfter + ", downIndirectlyConnected=" + this.values.downIndirectlyConnected
				+ "]";
	}

	private List<@Nullable Object> asList() {
		return Arrays.asList(this.values.stableAfter, this.values.crashStableAfter,
				this.values.downIndirectlyConnected);
	}

	/**
	 * Builds {@link DowningSettings}. Not thread-safe.
	 */
	public static final class Builder {

		private @Nullable Duration stableAfter;

		private Duration crashStableAfter = Duration.ofSeconds(2);

		private boolean downIndirectlyConnected;

		private Builder() {
		}

		private Builder(Builder from) {
			this.stableAfter = from.stableAfter;
			this.crashStableAfter = from.crashStableAfter;
			this.downIndirectlyConnected = from.downIndirectlyConnected;
		}

		/**
		 * From 1 s to 1 h. With the default, null, the time is derived from the size of
		 * the cluster: 7 s with 5 members, 30 s with 1000.
		 */
		public Builder stableAfter(@Nullable Duration stableAfter) {
			this.stableAfter = stableAfter;
			return this;
		}

		/** Up to 1 h. The default is 2 s. */
		public Builder crashStableAfter(Duration crashStableAfter) {
			this.crashStableAfter = crashStableAfter;
			return this;
		}

		/** The default is false. */
		public Builder downIndirectlyConnected(boolean downIndirectlyConnected) {
			this.downIndirectlyConnected = downIndirectlyConnected;
			return this;
		}

		/**
		 * Creates the settings.
		 * @return the settings
		 * @throws InvalidSettingException if a value is out of range
		 */
		public DowningSettings build() {
			return new DowningSettings(this);
		}

	}

}
