package io.clusterboot.internal.logging;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.CallerBoundaryAware;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A logger that makes the message, the arguments and the exception of each line
 * {@link Printable}. It passes no markers or key-value pairs on, as the cluster has none.
 */
final class PrintableLogger extends LegacyAbstractLogger {

	private final transient Logger target;

	PrintableLogger(Logger target) {
		this.name = target.getName();
		this.target = target;
	}

	@Override
	protected void handleNormalizedLoggingCall(Level level, @Nullable Marker marker, @Nullable String pattern,
			@Nullable Object @Nullable [] arguments, @Nullable Throwable failure) {
		LoggingEventBuilder line = this.target.atLevel(level);
		if (line instanceof CallerBoundaryAware located) {
			// so that a layout shows the class that logs, and not this one
			located.setCallerBoundary(getFullyQualifiedCallerName());
		}
		if (arguments != null) {
			for (Object argument : arguments) {
				line = line
					.addArgument(Printable.of(MessageFormatter.basicArrayFormat("{}", new Object[] { argument })));
			}
		}
		if (failure != null) {
			line = line.setCause(PrintableException.of(failure));
		}
		line.log(Printable.of(String.valueOf(pattern)));
	}

	@Override
	protected String getFullyQualifiedCallerName() {
		return AbstractLogger.class.getName();
	}

	@Override
	public boolean isTraceEnabled() {
		return this.target.isTraceEnabled();
	}

	@Override
	public boolean isDebugEnabled() {
		return this.target.isDebugEnabled();
	}

	@Override
	public boolean isInfoEnabled() {
		return this.target.isInfoEnabled();
	}

	@Override
	public boolean isWarnEnabled() {
		return this.target.isWarnEnabled();
	}

	@Override
	public boolean isErrorEnabled() {
		return this.target.isErrorEnabled();
	}

}
