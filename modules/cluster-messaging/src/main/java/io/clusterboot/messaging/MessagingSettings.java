package io.clusterboot.messaging;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

/**
 * The limits of messaging, which bound every queue.
 */
public final class MessagingSettings {

	private static final int KIB = 1024;

	private static final int MIB = 1024 * KIB;

	/** The upper limit of {@link #maxPayloadBytes}. */
	public static final int MAX_PAYLOAD_BYTES = 64 * MIB;

	/** The default settings. */
	public static final MessagingSettings DEFAULT = builder().build();

	/** A copy that never changes. */
	private final Builder values;

	private MessagingSettings(Builder from) {
		between("clusterboot.messaging.max-payload-size", from.maxPayloadBytes, KIB, MAX_PAYLOAD_BYTES);
		between("clusterboot.messaging.queue-size", from.queueBytes, from.maxPayloadBytes, 1024 * MIB);
		between("clusterboot.messaging.window-size", from.windowBytes, 64 * KIB, 1024 * MIB);
		between("clusterboot.messaging.max-outstanding-asks", from.maxOutstandingAsks, 1, 1_000_000);
		between("clusterboot.messaging.ask-timeout", from.askTimeout.toMillis(), 1, Duration.ofHours(1).toMillis());
		between("clusterboot.messaging.connect-timeout", from.connectTimeout.toMillis(), 100,
				Duration.ofMinutes(1).toMillis());
		this.values = new Builder(from);
	}

	/**
	 * Returns a builder with the defaults.
	 * @return a builder
	 */
	public static Builder builder() {
		return new Builder();
	}

	/**
	 * Returns a builder with these settings.
	 * @return a builder
	 */
	public Builder toBuilder() {
		return new Builder(this.values);
	}

	/**
	 * Returns the maximum size of a message's payload.
	 */
	public int maxPayloadBytes() {
		return this.values.maxPayloadBytes;
	}

	/**
	 * Returns the maximum size of the messages that wait to be sent to one handler of a
	 * member. The same limit applies to the answers that wait to be sent to a member.
	 */
	public int queueBytes() {
		return this.values.queueBytes;
	}

	/**
	 * Returns the maximum size of the messages from one sender that may wait on this
	 * member for one handler. Further messages wait on the sender.
	 */
	public int windowBytes() {
		return this.values.windowBytes;
	}

	/**
	 * Returns the maximum number of unanswered asks to one handler of a member.
	 */
	public int maxOutstandingAsks() {
		return this.values.maxOutstandingAsks;
	}

	/**
	 * Returns the default timeout of an ask.
	 */
	public Duration askTimeout() {
		return this.values.askTimeout;
	}

	/**
	 * Returns how long messages wait for a connection to a member.
	 */
	public Duration connectTimeout() {
		return this.values.connectTimeout;
	}

	/**
	 * Returns what a sender does if the queue is full.
	 */
	public WhenFull whenFull() {
		return this.values.whenFull;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof MessagingSettings that && asList().equals(that.asList()));
	}

	@Override
	public int hashCode() {
		return asList().hashCode();
	}

	@Override
	public String toString() {
		return "MessagingSettings" + asList();
	}

	private List<@Nullable Object> asList() {
		return Arrays.asList(maxPayloadBytes(), queueBytes(), windowBytes(), maxOutstandingAsks(), askTimeout(),
				connectTimeout(), whenFull());
	}

	/**
	 * Builds {@link MessagingSettings}. Not thread-safe.
	 */
	public static final class Builder {

		private int maxPayloadBytes = MIB;

		private int queueBytes = 8 * MIB;

		private int windowBytes = MIB;

		private int maxOutstandingAsks = 10_000;

		private Duration askTimeout = Duration.ofSeconds(5);

		private Duration connectTimeout = Duration.ofSeconds(5);

		private WhenFull whenFull = WhenFull.FAIL;

		private Builder() {
		}

		private Builder(Builder from) {
			this.maxPayloadBytes = from.maxPayloadBytes;
			this.queueBytes = from.queueBytes;
			this.windowBytes = from.windowBytes;
			this.maxOutstandingAsks = from.maxOutstandingAsks;
			this.askTimeout = from.askTimeout;
			this.connectTimeout = from.connectTimeout;
			this.whenFull = from.whenFull;
		}

		/**
		 * Sets the maximum size of a message's payload.
		 * @param maxPayloadBytes the size, from 1 KiB to 64 MiB
		 * @return this builder
		 */
		public Builder maxPayloadBytes(int maxPayloadBytes) {
			this.maxPayloadBytes = maxPayloadBytes;
			return this;
		}

		/**
		 * Sets the maximum size of the messages that wait to be sent to one handler of a
		 * member. The same limit applies to the answers that wait to be sent to a member.
		 * @param queueBytes the size, from {@code maxPayloadBytes} to 1 GiB
		 * @return this builder
		 */
		public Builder queueBytes(int queueBytes) {
			this.queueBytes = queueBytes;
			return this;
		}

		/**
		 * Sets the maximum size of the messages from one sender that may wait on this
		 * member for one handler. Further messages wait on the sender.
		 * @param windowBytes the size, from 64 KiB to 1 GiB
		 * @return this builder
		 */
		public Builder windowBytes(int windowBytes) {
			this.windowBytes = windowBytes;
			return this;
		}

		/**
		 * Sets the maximum number of unanswered asks to one handler of a member.
		 * @param maxOutstandingAsks the number, from 1 to 1,000,000
		 * @return this builder
		 */
		public Builder maxOutstandingAsks(int maxOutstandingAsks) {
			this.maxOutstandingAsks = maxOutstandingAsks;
			return this;
		}

		/**
		 * Sets the default timeout of an ask.
		 * @param askTimeout the timeout, from 1 ms to 1 h
		 * @return this builder
		 */
		public Builder askTimeout(Duration askTimeout) {
			this.askTimeout = askTimeout;
			return this;
		}

		/**
		 * Sets how long messages wait for a connection to a member.
		 * @param connectTimeout the timeout, from 100 ms to 1 min
		 * @return this builder
		 */
		public Builder connectTimeout(Duration connectTimeout) {
			this.connectTimeout = connectTimeout;
			return this;
		}

		/**
		 * Sets what a sender does if the queue is full.
		 * @param whenFull the action
		 * @return this builder
		 */
		public Builder whenFull(WhenFull whenFull) {
			this.whenFull = whenFull;
			return this;
		}

		/**
		 * Creates the settings.
		 * @return the settings
		 * @throws InvalidSettingException if a value is out of range
		 */
		public MessagingSettings build() {
			return new MessagingSettings(this);
		}

	}

	private static void between(String property, long value, long least, long most) {
		if (value < least || value > most) {
			throw new InvalidSettingException(property,
					value + " is out of range, it must be between " + least + " and " + most);
		}
	}

	/** What a sender does if its queue to a member is full. */
	public enum WhenFull {

		/** The message fails immediately with the reason {@code QUEUE_FULL}. */
		FAIL,

		/**
		 * The sending thread waits for room, up to
		 * {@link MessagingSettings#askTimeout()}. The cluster's event-loop thread never
		 * waits.
		 */
		BLOCK

	}

}
