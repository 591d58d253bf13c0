package io.clusterboot;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/**
 * Collects the lines that a test writes to its own logger, and keeps them off the
 * console.
 */
public final class LoggedLines extends ListAppender<ILoggingEvent> implements BeforeEachCallback, AfterEachCallback {

	private final Logger logger;

	/**
	 * Creates the logger.
	 * @param test the class of the test
	 */
	public LoggedLines(Class<?> test) {
		this.logger = (Logger) LoggerFactory.getLogger(test);
	}

	/**
	 * The logger to write to.
	 * @return the logger of the test
	 */
	public Logger logger() {
		return this.logger;
	}

	@Override
	public void beforeEach(ExtensionContext context) {
		this.logger.setAdditive(false);
		start();
		this.logger.addAppender(this);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		this.logger.detachAppender(this);
	}

}
