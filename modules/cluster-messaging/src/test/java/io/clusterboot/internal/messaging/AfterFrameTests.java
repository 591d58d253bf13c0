package io.clusterboot.internal.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests for what follows a frame with many messages. */
class AfterFrameTests {

	private final List<String> done = new ArrayList<>();

	@Test
	void aThreadStartsOnlyAfterTheFrame() {
		BoundedExecutor executor = new BoundedExecutor(Runnable::run, 1);
		AfterFrame.deliver(() -> {
			executor.execute(() -> this.done.add("first"));
			executor.execute(() -> this.done.add("second"));
			this.done.add("delivered");
		});
		executor.execute(() -> this.done.add("outside"));
		assertThat(this.done).containsExactly("delivered", "first", "second", "outside");
	}

	@Test
	void noFailureLosesATask() {
		Runnable failure = () -> {
			throw new IllegalStateException("expected");
		};
		assertThatIllegalStateException().isThrownBy(() -> AfterFrame.deliver(() -> {
			AfterFrame.run(failure);
			AfterFrame.run(() -> this.done.add("held"));
			failure.run();
		}));
		AfterFrame.run(() -> this.done.add("outside"));
		assertThat(this.done).containsExactly("held", "outside");
	}

	@Test
	void sendersLeaveTheWritingToTheLoopUntilACallComesAlone() {
		AtomicLong nanos = new AtomicLong();
		Burst burst = new Burst(nanos::get);
		burst.onReceived(OutboundPeer.FEW_ASKS + 1);
		nanos.addAndGet(1_000_000);
		assertThat(burst.allowsDirectWrite()).isFalse();
		burst.onReceived(1);
		assertThat(burst.allowsDirectWrite()).isTrue();
	}

}
