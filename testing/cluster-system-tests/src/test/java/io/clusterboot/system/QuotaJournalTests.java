package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests how {@link Quota} measures a request, and how {@link QuotaJournal} judges it. By
 * the clock, each request takes a minute.
 */
class QuotaJournalTests {

	@Test
	void acceptsAWaitAtTheLimitHoweverLongItsProcessHasStoodStill() throws IOException {
		assertThatNoException().isThrownBy(journal(admittedAfter(3000))::audit);
	}

	@Test
	void reportsALongerWait() throws IOException {
		assertReported(admittedAfter(3050), "longest wait");
	}

	@Test
	void reportsARequestThatNeverEnds() throws IOException {
		assertReported(admittedAfter(Long.MAX_VALUE), "unanswered");
	}

	@Test
	void reportsARequestThatIsRefusedOrFails() throws IOException {
		assertReported(CompletableFuture.completedFuture(false), "refused");
		assertReported(CompletableFuture.failedFuture(new IllegalStateException("no\nroom")), "no room");
	}

	private static void assertReported(Future<Boolean> request, String message) throws IOException {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(journal(request)::audit)
			.withMessageContaining(message);
	}

	private static QuotaJournal journal(Future<Boolean> request) throws IOException {
		QuotaJournal journal = new QuotaJournal("example", List.of());
		String times = "1 " + Instant.EPOCH + " " + Instant.ofEpochSecond(60) + " ";
		Files.writeString(journal.file(), times + Quota.await(request) + "\n" + (times + "0 admitted\n").repeat(50));
		return journal;
	}

	/** Returns a request whose timeouts pass at once. */
	private static Future<Boolean> admittedAfter(long millis) {
		return new CompletableFuture<>() {

			private long waited;

			@Override
			public Boolean get(long timeout, TimeUnit unit) throws TimeoutException {
				this.waited += unit.toMillis(timeout);
				if (this.waited <= millis) {
					throw new TimeoutException();
				}
				return true;
			}

		};
	}

}
