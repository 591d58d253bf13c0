package io.clusterboot.settings;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

/**
 * The settings that determine how members observe each other. The defaults suit a local
 * network.
 */
public final class FailureDetectorSettings {

	/** Maximum number of observers of a member. */
	public static final int MAX_OBSERVERS = 50;

	/** The default settings. */
	public static final FailureDetectorSettings DEFAULT = builder().build();

	/** A private copy of the builder, which never changes. */
	private final Builder values;

	private FailureDetectorSettings(Builder from) {
		SettingChecks.between("clusterboot.failure-detector.heartbeat-interval", from.heartbeatInterval,
				Duration.ofMillis(100), Duration.ofMinutes(1));
		SettingChecks.between("clusterboot.failure-detector.threshold", from.threshold, 1.0, 16.0);
		SettingChecks.between("clusterboot.failure-detector.acceptable-pause", from.acceptablePause, Duration.ZERO,
				Duration.ofMinutes(5));
		SettingChecks.between("clusterboot.failure-detector.min-deviation", from.minDeviation, Duration.ofMillis(10),
				Duration.ofMinutes(1));
		SettingChecks.between("clusterboot.failure-detector.observers", from.observers, 4, MAX_OBSERVERS);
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

	/** Returns the time between two probes of a member. */
	public Duration heartbeatInterval() {
		return this.values.heartbeatInterval;
	}

	/** Returns the value of phi at which a member is suspected. */
	public double threshold() {
		return this.values.threshold;
	}

	/** Returns how long a member may be silent beyond the expected interval. */
	public Duration acceptablePause() {
		return this.values.acceptablePause;
	}

	/** Returns the minimum standard deviation for the computation of phi. */
	public Duration minDeviation() {
		return this.values.minDeviation;
	}

	/**
	 * Returns how many members observe each member. A new value takes effect once all
	 * members are configured with it.
	 */
	public int observers() {
		return this.values.observers;
	}

	/** Returns the rule by which observers' reports make a member unreachable. */
	public ReachabilityRule reachability() {
		return this.values.reachability;
	}

	/**
	 * Returns whether a member that was paused or is slow itself waits longer before it
	 * reports other members as unreachable.
	 */
	public boolean localHealth() {
		return this.values.localHealth;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof FailureDetectorSettings that && asList().equals(that.asList()));
	}

	@Override
	public int hashCode() {
		return asList().hashCode();
	}

	@Override
	public String toString() {
		return "FailureDetectorSettings[heartbeatInterval=" + this.values.heartbeatInterval + ", threshold="
				+ this.values.threshold + ", acceptablePause=" + this.values.acceptablePause + ", minDeviation="
				+ this.values.minDeviation + ", observers=" + this.values.observers + ", reachability="
				+ this.values.reachability + ", localHealth=" + this.values.localHealth + "]";
	}

	private List<@Nullable Object> asList() {
		return Arrays.asList(this.values.heartbeatInterval, this.values.threshold, this.values.acceptablePause,
				this.values.minDeviation, this.values.observers, this.values.reachability, this.values.localHealth);
	}

	/**
	 * Builds {@link FailureDetectorSettings}. Not thread-safe.
	 */
	public static final class Builder {

		private Duration heartbeatInterval = Duration.ofSeconds(1);

		private double threshold = 8;

		private Duration acceptablePause = Duration.ofSeconds(3);

		private Duration minDeviation = Duration.ofMillis(100);

		private int observers = 10;

		private ReachabilityRule reachability = ReachabilityRule.VERDICT;

		private boolean localHealth = true;

		private Builder() {
		}

		private Builder(Builder from) {
			this.heartbeatInterval = from.heartbeatInterval;
			this.threshold = from.threshold;
			this.acceptablePause = from.acceptablePause;
			this.minDeviation = from.minDeviation;
			this.observers = from.observers;
			this.reachability = from.reachability;
			this.localHealth = from.localHealth;
		}

		/** From 100 ms to 1 min. The default is 1 s. */
		public Builder heartbeatInterval(Duration heartbeatInterval) {
			this.heartbeatInterval = heartbeatInterval;
			return this;
		}

		/** From 1 to 16. The default is 8. */
		public Builder threshold(double threshold) {
			this.threshold = threshold;
			return this;
		}

		/** Up to 5 min. The default is 3 s. */
		public Builder acceptablePause(Duration acceptablePause) {
			this.acceptablePause = acceptablePause;
			return this;
		}

		/** From 10 ms to 1 min. The default is 100 ms. */
		public Builder minDeviation(Duration minDeviation) {
			this.minDeviation = minDeviation;
			return this;
		}

		/** From 4 to 50. The default is 10. */
		public Builder observers(int observers) {
			this.observers = observers;
			return this;
		}

		/** The default is {@link ReachabilityRule#VERDICT}. */
		public Builder reachability(ReachabilityRule reachability) {
			this.reachability = reachability;
			return this;
		}

		/** The default is true. */
		public Builder localHealth(boolean localHealth) {
			this.localHealth = localHealth;
			return this;
		}

		/**
		 * Creates the settings.
		 * @return the settings
		 * @throws InvalidSettingException if a value is out of range
		 */
		public FailureDetectorSettings build() {
			return new FailureDetectorSettings(this);
		}

	}

}
