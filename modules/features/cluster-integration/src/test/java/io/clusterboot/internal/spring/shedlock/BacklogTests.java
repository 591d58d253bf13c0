package io.clusterboot.internal.spring.shedlock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Backlog}.
 */
class BacklogTests {

	private Duration now = Duration.ZERO;

	private final Backlog backlog = new Backlog(() -> this.now.toNanos());

	@Test
	void theFirstAttemptOfEachFurtherJobOfTheThreadIsOverdue() {
		this.backlog.onWaited("first", Duration.ofSeconds(8));
		this.now = Duration.ofSeconds(2);
		assertThat(CompletableFuture.supplyAsync(() -> this.backlog.overdue("second")).join()).isZero();
		assertThat(this.backlog.overdue("first")).isZero();
		assertThat(this.backlog.overdue("second")).hasSeconds(10);
		assertThat(this.backlog.overdue("second")).isZero();
		this.now = Duration.ofSeconds(16);
		assertThat(this.backlog.overdue("third")).isZero();
	}

	@Test
	void aUsualWaitMakesNoJobOverdue() {
		this.backlog.onWaited("first", Duration.ofMillis(900));
		assertThat(this.backlog.overdue("second")).isZero();
	}

}
