package io.clusterboot.internal.logging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.clusterboot.LoggedLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.event.Level;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Notices}.
 */
class NoticesTests {

	@RegisterExtension
	private final LoggedLines lines = new LoggedLines(NoticesTests.class);

	private final AtomicLong nanos = new AtomicLong(-5);

	private final Notices log = new Notices((name) -> this.lines.logger(), Duration.ofNanos(10), this.nanos::get);

	@Test
	void theFirstLineIsLoggedAndSuppressedOnesAreCounted() {
		for (int i = 1; i <= 5; i++) {
			this.log.log(Level.WARN, "network.topic", "line " + i);
		}
		this.log.log(Level.WARN, "network.other", "another topic");
		this.nanos.addAndGet(10);
		this.log.log(Level.WARN, "network.topic", "line 6");
		this.nanos.addAndGet(10);
		this.log.log(Level.WARN, "network.topic", "line 7");
		assertThat(this.lines.list).extracting(ILoggingEvent::getFormattedMessage)
			.containsExactly("line 1 [network.topic]", "another topic [network.other]",
					"line 6 (4 more like this suppressed) [network.topic]", "line 7 [network.topic]");
	}

	@Test
	void theCountIncludesSuppressedAndDisabledLines() {
		this.lines.logger().setLevel(ch.qos.logback.classic.Level.WARN);
		this.log.log(Level.WARN, "network.topic", "written");
		this.log.log(Level.WARN, "network.topic", "kept back");
		this.log.log(Level.DEBUG, "network.topic", "off");
		assertThat(this.log.count("network.topic")).isEqualTo(3);
		assertThat(this.log.count("network.other")).isZero();
	}

	@Test
	void aLineOfADisabledLevelDoesNotSuppressOthers() {
		this.lines.logger().setLevel(ch.qos.logback.classic.Level.WARN);
		this.log.log(Level.DEBUG, "network.topic", "unseen");
		this.log.log(Level.WARN, "network.topic", "seen");
		assertThat(this.lines.list).hasSize(1);
	}

	@Test
	void eachSubjectAndEachLevelHasALimitOfItsOwn() {
		for (String subject : List.of("a", "b", "a")) {
			this.log.log(Level.ERROR, "network.topic", subject, "error " + subject, null);
			this.log.log(Level.WARN, "network.topic", subject, "warning " + subject, null);
		}
		assertThat(this.lines.list).hasSize(4);
	}

	@Test
	void aSingleWarningIsNotRepeatedAfterTheInterval() {
		this.log.warnOnce("network.topic", "a", "first");
		this.nanos.addAndGet(Duration.ofDays(365).toNanos());
		this.log.warnOnce("network.topic", "a", "second");
		assertThat(this.lines.list).extracting(ILoggingEvent::getFormattedMessage)
			.containsExactly("first [network.topic]");
	}

	@Test
	void tooManySubjectsShareOneLimit() {
		for (int subject = 0; subject < 10_000; subject++) {
			this.log.warnOnce("network.topic", "subject " + subject, "line");
		}
		assertThat(this.lines.list).hasSize(1001);
	}

	@Test
	void theIdNamesTheLogger() {
		List<String> names = new ArrayList<>();
		new Notices((name) -> {
			names.add(name);
			return this.lines.logger();
		}, Duration.ZERO, this.nanos::get).warn("entities.no-thread", "line");
		assertThat(names).containsExactly("io.clusterboot.entities");
	}

}
