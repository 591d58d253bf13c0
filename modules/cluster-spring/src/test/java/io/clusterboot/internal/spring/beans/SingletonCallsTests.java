package io.clusterboot.internal.spring.beans;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SingletonCalls}.
 */
class SingletonCallsTests {

	private final SingletonCalls calls = new SingletonCalls("desk");

	@Test
	void admitsNoCallBeforeTheStartOrAfterTheEndOfTheLease() {
		assertThat(this.calls.begin(Patience.LIMIT)).isNull();
		this.calls.open(() -> false);
		assertThat(this.calls.begin(Patience.LIMIT)).isNull();
		assertThat(this.calls.close()).isCompleted();
	}

	@Test
	void closingWaitsForEachCallUpToItsTimeout() {
		this.calls.open(() -> true);
		assertThat(this.calls.begin(Duration.ZERO)).isNotNull();
		Runnable end = this.calls.begin(Duration.ofHours(1));
		CompletableFuture<Void> closed = this.calls.close();
		assertThat(this.calls.begin(Patience.LIMIT)).isNull();
		assertThat(closed).isNotDone();
		end.run();
		assertThat(closed).succeedsWithin(Patience.LIMIT);
		assertThat(this.calls.running()).isOne();
	}

}
