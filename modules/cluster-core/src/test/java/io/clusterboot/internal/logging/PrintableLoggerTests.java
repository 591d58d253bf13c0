package io.clusterboot.internal.logging;

import java.util.ArrayList;
import java.util.List;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.clusterboot.LoggedLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PrintableLogger}, {@link Printable} and {@link PrintableException}.
 */
class PrintableLoggerTests {

	@RegisterExtension
	private final LoggedLines lines = new LoggedLines(PrintableLoggerTests.class);

	private final Logger logger = new PrintableLogger(this.lines.logger());

	@ParameterizedTest
	@ValueSource(ints = { 0, 7, 8, 0x1b, 0x7f, 0x85, 0x9b, 0x61c, 0x200e, 0x200f, 0x2028, 0x2029, 0x202a, 0x202e,
			0x2066, 0x2069 })
	void escapesCharactersThatAViewerInterprets(int character) {
		assertThat(Printable.of("a" + (char) character + "b")).isEqualTo("a\\u%04xb".formatted(character));
	}

	@Test
	void keepsOrdinaryAndEscapedText() {
		String text = "Grüße 注文 \uD83D\uDD12 C:\\new " + Printable.of("\r\n\t");
		assertThat(Printable.of(text)).isSameAs(text).endsWith("\\r\\n\\t");
	}

	@Test
	void escapesMessagesAndArgumentsOfEachKindOfCall() {
		this.logger.warn("a\nb");
		this.logger.warn("{}", "a\nb");
		this.logger.warn("{} {} {}", List.of("a\nb"), new String[] { "\r" }, null);
		this.logger.atWarn().log("{}\n", "a\nb");
		assertThat(this.lines.list).extracting(ILoggingEvent::getFormattedMessage)
			.containsExactly("a\\nb", "a\\nb", "[a\\nb] [\\r] null", "a\\nb\\n");
	}

	@Test
	void escapesAllMessagesOfAStackTrace() {
		Exception cause = new IllegalArgumentException("cause\nforged");
		Exception failure = new IllegalStateException("plain", cause);
		cause.addSuppressed(new ArithmeticException("suppressed\nforged"));
		cause.addSuppressed(failure);
		this.logger.warn("Failed", failure);
		this.logger.warn("{} failed", "it", failure);
		this.logger.atWarn().setCause(failure).log("Failed");
		this.logger.atWarn().log("{} failed", "it", failure);
		assertThat(this.lines.list).hasSize(4)
			.allSatisfy((line) -> assertThat(ThrowableProxyUtil.asString(line.getThrowableProxy()))
				.contains("IllegalStateException: plain", "IllegalArgumentException: cause\\nforged",
						"ArithmeticException: suppressed\\nforged", "escapesAllMessagesOfAStackTrace")
				.doesNotContain("\nforged"));
	}

	@Test
	void passesAnOrdinaryExceptionOn() {
		Exception failure = new IllegalStateException("plain", new ArithmeticException());
		this.logger.warn("Failed", failure);
		assertThat(((ThrowableProxy) this.lines.list.get(0).getThrowableProxy()).getThrowable()).isSameAs(failure);
	}

	@Test
	void aLineHasTheLocationOfItsCaller() {
		List<String> callers = new ArrayList<>();
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent line) {
				callers.add(line.getCallerData()[0].getMethodName());
			}

		};
		appender.start();
		this.lines.logger().addAppender(appender);
		this.logger.warn("{}", 1);
		this.lines.logger().detachAppender(appender);
		assertThat(callers).containsExactly("aLineHasTheLocationOfItsCaller");
	}

	@Test
	void allLoggersOfTheClusterEscape() {
		assertThat(Loggers.class.getFields()).isNotEmpty()
			.allSatisfy((field) -> assertThat(field.get(null)).isInstanceOf(PrintableLogger.class));
	}

}
