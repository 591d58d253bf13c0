package io.clusterboot.routing;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a router. All routers that send to the same pool need the same
 * settings, and so do routers on several members that must choose the same routee for the
 * same routing key.
 */
public final class RouterSettings {

	/** A copy that never changes. */
	private final Builder values;

	private RouterSettings(Builder from) {
		String prefix = "clusterboot.routers." + from.name + ".";
		if (from.handler.isBlank()) {
			throw new InvalidSettingException(prefix + "handler", "must name the handler that the messages are for");
		}
		between(prefix + "await-members", from.awaitMembers, 0, Duration.ofMinutes(1));
		between(prefix + "slow-start", from.slowStart, 0, Duration.ofMinutes(10));
		between(prefix + "tail-chopping.interval", from.tailChoppingInterval, 1, Duration.ofMinutes(1));
		if (from.retries < 0 || from.retries > 10) {
			throw new InvalidSettingException(prefix + "retries",
					from.retries + " is out of range, it must be between 0 and 10");
		}
		if (from.pool != null) {
			from.pool.check(prefix);
		}
		this.values = new Builder(from);
	}

	/**
	 * Returns a builder with the defaults.
	 * @param name the name in error messages and meters
	 * @param strategy how the router chooses routees
	 * @param handler the name of the handler on the routees
	 * @return a builder
	 */
	public static Builder builder(String name, RoutingStrategy strategy, String handler) {
		return new Builder(name, strategy, handler);
	}

	/**
	 * Returns a builder with these settings.
	 * @return a builder
	 */
	public Builder toBuilder() {
		return new Builder(this.values);
	}

	/**
	 * Returns the name in error messages and meters.
	 */
	public String name() {
		return this.values.name;
	}

	/**
	 * Returns how the router chooses routees.
	 */
	public RoutingStrategy strategy() {
		return this.values.strategy;
	}

	/**
	 * Returns the name of the handler on the routees.
	 */
	public String handler() {
		return this.values.handler;
	}

	/**
	 * Returns the role of the routees; null for all members.
	 */
	public @Nullable String role() {
		return this.values.role;
	}

	/**
	 * Returns whether routees may be on this member, on other members or on both.
	 */
	public Locality locality() {
		return this.values.locality;
	}

	/**
	 * Returns whether members that are WEAKLY_UP are routees even while a member that is
	 * UP is reachable.
	 */
	public boolean weaklyUp() {
		return this.values.weaklyUp;
	}

	/**
	 * Returns how long a message waits for the first routee.
	 */
	public Duration awaitMembers() {
		return this.values.awaitMembers;
	}

	/**
	 * Returns how long a routee that was unreachable gets less than its full share of the
	 * messages after it is reachable again.
	 */
	public Duration slowStart() {
		return this.values.slowStart;
	}

	/**
	 * Returns how long {@link RoutingStrategy#TAIL_CHOPPING} waits before it asks another
	 * routee.
	 */
	public Duration tailChoppingInterval() {
		return this.values.tailChoppingInterval;
	}

	/**
	 * Returns how many times an idempotent ask is retried on another routee after its
	 * routee is lost.
	 */
	public int retries() {
		return this.values.retries;
	}

	/**
	 * Returns the settings of the pool if the members start workers; null if the router
	 * sends to a handler on each member instead.
	 */
	public @Nullable PoolSettings pool() {
		return this.values.pool;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof RouterSettings that && asList().equals(that.asList()));
	}

	@Override
	public int hashCode() {
		return asList().hashCode();
	}

	@Override
	public String toString() {
		return "RouterSettings" + asList();
	}

	private List<@Nullable Object> asList() {
		return Arrays.asList(name(), strategy(), handler(), role(), locality(), weaklyUp(), awaitMembers(), slowStart(),
				tailChoppingInterval(), retries(), pool());
	}

	/**
	 * Builds {@link RouterSettings}. Not thread-safe.
	 */
	public static final class Builder {

		private final String name;

		private final RoutingStrategy strategy;

		private final String handler;

		private @Nullable String role;

		private Locality locality = Locality.ANY;

		private boolean weaklyUp = false;

		private Duration awaitMembers = Duration.ofSeconds(5);

		private Duration slowStart = Duration.ofSeconds(10);

		private Duration tailChoppingInterval = Duration.ofMillis(100);

		private int retries = 0;

		private @Nullable PoolSettings pool;

		private Builder(String name, RoutingStrategy strategy, String handler) {
			this.name = name;
			this.strategy = strategy;
			this.handler = handler;
		}

		private Builder(Builder from) {
			this.name = from.name;
			this.strategy = from.strategy;
			this.handler = from.handler;
			this.role = from.role;
			this.locality = from.locality;
			this.weaklyUp = from.weaklyUp;
			this.awaitMembers = from.awaitMembers;
			this.slowStart = from.slowStart;
			this.tailChoppingInterval = from.tailChoppingInterval;
			this.retries = from.retries;
			this.pool = from.pool;
		}

		/**
		 * Sets the role of the routees; null for all members.
		 * @param role the role; null for all members
		 * @return this builder
		 */
		public Builder role(@Nullable String role) {
			this.role = role;
			return this;
		}

		/**
		 * Sets whether routees may be on this member, on other members or on both.
		 * @param locality where the routees may be
		 * @return this builder
		 */
		public Builder locality(Locality locality) {
			this.locality = locality;
			return this;
		}

		/**
		 * Sets whether members that are WEAKLY_UP are routees even while a member that is
		 * UP is reachable.
		 * @param weaklyUp true to include them
		 * @return this builder
		 */
		public Builder weaklyUp(boolean weaklyUp) {
			this.weaklyUp = weaklyUp;
			return this;
		}

		/**
		 * Sets how long a message waits for the first routee.
		 * @param awaitMembers the time, from 0 to 1 min
		 * @return this builder
		 */
		public Builder awaitMembers(Duration awaitMembers) {
			this.awaitMembers = awaitMembers;
			return this;
		}

		/**
		 * Sets how long a routee that was unreachable gets less than its full share of
		 * the messages after it is reachable again.
		 * @param slowStart the time, from 0 to 10 min
		 * @return this builder
		 */
		public Builder slowStart(Duration slowStart) {
			this.slowStart = slowStart;
			return this;
		}

		/**
		 * Sets how long {@link RoutingStrategy#TAIL_CHOPPING} waits before it asks
		 * another routee.
		 * @param tailChoppingInterval the interval, from 1 ms to 1 min
		 * @return this builder
		 */
		public Builder tailChoppingInterval(Duration tailChoppingInterval) {
			this.tailChoppingInterval = tailChoppingInterval;
			return this;
		}

		/**
		 * Sets how many times an idempotent ask is retried on another routee after its
		 * routee is lost.
		 * @param retries the number, from 0 to 10. An ask that was certainly not handled
		 * is always sent to another routee
		 * @return this builder
		 */
		public Builder retries(int retries) {
			this.retries = retries;
			return this;
		}

		/**
		 * Sets the settings of the pool if the members start workers; null if the router
		 * sends to a handler on each member instead.
		 * @param pool the settings of the pool; null for none
		 * @return this builder
		 */
		public Builder pool(@Nullable PoolSettings pool) {
			this.pool = pool;
			return this;
		}

		/**
		 * Creates the settings.
		 * @return the settings
		 * @throws InvalidSettingException if a value is out of range
		 */
		public RouterSettings build() {
			return new RouterSettings(this);
		}

	}

	private static void between(String property, Duration value, long leastMillis, Duration most) {
		if (value.toMillis() < leastMillis || value.compareTo(most) > 0) {
			throw new InvalidSettingException(property, value.toMillis() + "ms is out of range, it must be between "
					+ leastMillis + "ms and " + most.toMillis() + "ms");
		}
	}

}
