package io.clusterboot.internal.logging;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Writes the log lines whose cause can repeat in any number. A notice has an id such as
 * {@code messaging.handler-failed}, whose first part names its {@link Loggers logger}.
 * The id ends the line, and the page "Troubleshooting" lists it under its symptom. The
 * line itself says what to do. Of one id, level and subject, one line is written in an
 * interval, and the next one states how many were suppressed. Thread-safe.
 */
public final class Notices {

	private static final Duration INTERVAL = Duration.ofSeconds(10);

	/** Further subjects share one limit, as they may come from users or other nodes. */
	private static final int MAX_SUBJECTS = 1000;

	private final Map<String, Notice> notices = new ConcurrentHashMap<>();

	private final Function<String, Logger> loggers;

	private final long intervalNanos;

	private final LongSupplier nanoTime;

	/** Creates notices with an interval of 10 seconds. */
	public Notices() {
		this(INTERVAL, System::nanoTime);
	}

	/** Creates notices that all go to one logger. */
	public Notices(Logger logger) {
		this((name) -> logger, INTERVAL, System::nanoTime);
	}

	public Notices(Duration interval, LongSupplier nanoTime) {
		this(Loggers::named, interval, nanoTime);
	}

	Notices(Function<String, Logger> loggers, Duration interval, LongSupplier nanoTime) {
		this.loggers = loggers;
		this.intervalNanos = interval.toNanos();
		this.nanoTime = nanoTime;
	}

	public void warn(String id, String message) {
		warn(id, message, null);
	}

	public void warn(String id, String message, @Nullable Throwable cause) {
		log(Level.WARN, id, "", message, cause);
	}

	public void log(Level level, String id, String message) {
		log(level, id, "", message, null);
	}

	/**
	 * Writes a line, unless one like it was written within the interval.
	 * @param subject the name of what the line is about, if each needs a line of its own
	 * @param cause the exception; null for a line without a stack trace
	 */
	public void log(Level level, String id, String subject, String message, @Nullable Throwable cause) {
		notice(id).write(new Kind(level, subject), this.intervalNanos, message, cause);
	}

	/** Warns once for each subject, of something that only a new version can mend. */
	public void warnOnce(String id, String subject, String message) {
		logOnce(Level.WARN, id, subject, message);
	}

	/** Writes one line for each subject. */
	public void logOnce(Level level, String id, String subject, String message) {
		notice(id).write(new Kind(level, subject), Long.MAX_VALUE, message, null);
	}

	/** Returns the number of lines with an id, including suppressed ones. */
	public long count(String id) {
		return notice(id).total.sum();
	}

	private Notice notice(String id) {
		return this.notices.computeIfAbsent(id, Notice::new);
	}

	private record Kind(Level level, String subject) {
	}

	private final class Notice {

		private final String id;

		private final Logger logger;

		private final LongAdder total = new LongAdder();

		private final Map<Kind, Limit> limits = new ConcurrentHashMap<>();

		Notice(String id) {
			this.id = id;
			this.logger = Notices.this.loggers.apply("io.clusterboot." + id.substring(0, id.indexOf('.')));
		}

		void write(Kind kind, long intervalNanos, String message, @Nullable Throwable cause) {
			this.total.increment();
			if (!this.logger.isEnabledForLevel(kind.level())) {
				return;
			}
			boolean fits = this.limits.size() < MAX_SUBJECTS || this.limits.containsKey(kind);
			long suppressed = this.limits
				.computeIfAbsent(fits ? kind : new Kind(kind.level(), ""), (first) -> new Limit())
				.admit(Notices.this.nanoTime.getAsLong(), intervalNanos);
			if (suppressed >= 0) {
				String others = (suppressed > 0) ? " (" + suppressed + " more like this suppressed)" : "";
				this.logger.atLevel(kind.level()).setCause(cause).log(message + others + " [" + this.id + "]");
			}
		}

	}

	private static final class Limit {

		private boolean written;

		private long lastNanos;

		private long suppressed;

		/**
		 * Returns the number of lines suppressed before this one, or a negative number to
		 * suppress this one too.
		 */
		synchronized long admit(long now, long intervalNanos) {
			if (this.written && now - this.lastNanos < intervalNanos) {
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
