package io.clusterboot.spring.test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.testsupport.Patience;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/** Tests the deadline of a call between separated members. */
class HoldableCallTests {

	private final CompletableFuture<Status.Code> end = new CompletableFuture<>();

	@Test
	void aHeldCallEndsAtItsDeadline() {
		start(null);
		assertThat(this.end).succeedsWithin(Patience.LIMIT).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
	}

	@Test
	void aDeadlineAfterTheStopOfTheClusterFailsNoLaterTest() {
		Thread test = Thread.currentThread();
		CompletableFuture<Void> laterTest = new CompletableFuture<>();
		AtomicBoolean rejected = new AtomicBoolean();
		start((task) -> {
			if (Thread.currentThread() != test) {
				laterTest.join();
				rejected.set(true);
				throw new RejectedExecutionException("event executor terminated");
			}
			task.run();
		});
		await().catchUncaughtExceptions().atMost(Patience.LIMIT).during(Duration.ofMillis(200)).until(() -> {
			laterTest.complete(null);
			return rejected.get();
		});
	}

	private void start(Executor executor) {
		CallOptions options = CallOptions.DEFAULT.withExecutor(executor).withDeadlineAfter(1, TimeUnit.MILLISECONDS);
		new HoldableCall<String, String>(mock(), options, () -> true, (ended) -> {
		}).start(new ClientCall.Listener<>() {

			@Override
			public void onClose(Status status, Metadata trailers) {
				HoldableCallTests.this.end.complete(status.getCode());
			}

		}, new Metadata());
	}

}
