package io.clusterboot.benchmarks.entities;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests that only correct answers give a figure. */
class CallerTests {

	@Test
	void rejectsAnEntityThatLosesItsState() {
		Caller caller = caller((id, payload) -> new Counter().count(payload));
		assertThatIllegalStateException().isThrownBy(() -> caller.call(IntStream.of(0, 0)))
			.withMessageContaining("lost its state");
	}

	@Test
	void rejectsTheAnswerOfAnotherEntity() {
		Caller caller = caller((id, payload) -> Payload.of(1, 1));
		assertThatIllegalStateException().isThrownBy(() -> caller.call(IntStream.of(0)))
			.withStackTraceContaining("Wrong answer");
	}

	@Test
	void rejectsAFailedCall() {
		IOException failure = new IOException("closed");
		Caller caller = new Caller((id, payload) -> CompletableFuture.failedFuture(failure), 3, 2);
		assertThatIllegalStateException().isThrownBy(() -> caller.call(IntStream.of(0))).withCause(failure);
	}

	private static Caller caller(BiFunction<String, byte[], byte[]> entities) {
		return new Caller(entities.andThen(CompletableFuture::completedFuture), 3, 2);
	}

}
