package io.clusterboot.internal.logging;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * A log for events that other nodes can cause in any number. It writes one line for each
 * topic within an interval, and adds the number of suppressed lines to the next one.
 * Thread-safe.
 */
public final class RateLimitedLog {

	private final Logger logger;

	private final long intervalNanos;

	private final LongSupplier nanoTime;

	private final Map<String, Topic> topics = new ConcurrentHashMap<>();

	/**
	 * Creates a log that writes at most one line of a topic every 10 seconds.
	 * @param logger the logger
	 */
	public RateLimitedLog(Logger logger) {
		this(logger, Duration.ofSeconds(10), System::nanoTime);
	}

	public RateLimitedLog(Logger logger, Duration interval, LongSupplier nanoTime) {
		this.logger = logger;
		this.intervalNanos = interval.toNanos();
		this.nanoTime = nanoTime;
	}

	/**
	 * Writes a line, unless one of its topic was written within the interval.
	 * @param level the level
	 * @param topic a short constant text
	 * @param message the line
	 */
	public void log(Level level, String topic, String message) {
		log(level, topic, message, null);
	}

	/**
	 * Writes a line with a stack trace, unless one of its topic was written within the
	 * interval.
	 * @param level the level
	 * @param topic a short constant text
	 * @param message the line
	 * @param cause the exception; null for a line without a stack trace
	 */
	public void log(Level level, String topic, String message, @Nullable Throwable cause) {
		Topic known = this.topics.computeIfAbsent(topic, (unknown) -> new Topic());
		known.total.increment();
		if (!this.logger.isEnabledForLevel(level)) {
			return;
		}
		long suppressed = known.admit(this.nanoTime.getAsLong());
		if (suppressed == 0) {
			this.logger.atLevel(level).setCause(cause).log(message);
		}
		else if (suppressed > 0) {
			this.logger.atLevel(level).setCause(cause).log("{} ({} more like this suppressed)", message, suppressed);
		}
	}

	/**
	 * Returns the number of lines of a topic, including suppressed ones.
	 * @param topic the topic
	 * @return the number, 0 or more
	 */
	public long count(String topic) {
		Topic known = this.topics.get(topic);
		return (known != null) ? known.total.sum() : 0;
	}

	private final class Topic {

		private final LongAdder total = new LongAdder();

		private boolean written;

		private long lastNanos;

		private long suppressed;

		/**
		 * Returns the number of lines suppressed before this one, or a negative number to
		 * suppress this one too.
		 */
		synchronized long admit(long now) {
			if (this.written && now - this.lastNanos < RateLimitedLog.this.intervalNanos) {
				this.suppressed++;
				return -1;
			}
			long before = this.suppressed;
			this.written = true;
			this.lastNanos = now;
			this.suppressed = 0;
			return before;
		}

	}

}
