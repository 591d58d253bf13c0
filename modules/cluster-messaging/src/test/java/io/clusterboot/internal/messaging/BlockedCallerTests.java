package io.clusterboot.internal.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests where the callbacks of asks run. */
class BlockedCallerTests {

	private final List<Runnable> pool = new ArrayList<>();

	private final CompletableFuture<Thread> answer = new CompletableFuture<>();

	private final List<Executor> claimed = new ArrayList<>();

	@Test
	void runsTheCallbackOfItsFirstAskOnly() {
		Runnable second = () -> {
		};
		CompletableFuture<Thread> returned = BlockedCaller.ask(() -> {
			Executor first = claim();
			claim().execute(second);
			new Thread(() -> first.execute(() -> this.answer.complete(Thread.currentThread()))).start();
			return this.answer;
		});
		assertThat(returned).isCompletedWithValue(Thread.currentThread());
		assertThat(this.pool).containsExactly(second);
	}

	@Test
	void stopsWaitingWhenAnotherAskHasBroughtTheAnswer() {
		assertThat(BlockedCaller.ask(() -> {
			claim();
			new Thread(() -> this.answer.complete(Thread.currentThread())).start();
			return this.answer;
		})).isCompleted();
		assertLateCallbackRunsInThePool();
	}

	@Test
	void stopsWaitingAtAnInterrupt() {
		Thread.currentThread().interrupt();
		CompletableFuture<Thread> returned = BlockedCaller.ask(() -> {
			claim();
			return this.answer;
		});
		assertThat(Thread.interrupted()).isTrue();
		assertThat(returned).isNotDone();
		assertLateCallbackRunsInThePool();
	}

	@Test
	void claimsNoLaterAskAfterACallThatFailed() {
		assertThatIllegalStateException().isThrownBy(() -> {
			CompletableFuture<Object> unused = BlockedCaller.ask(() -> {
				throw new IllegalStateException("not sent");
			});
		});
		Executor pool = this.pool::add;
		assertThat(BlockedCaller.claim(pool)).isSameAs(pool);
	}

	private Executor claim() {
		Executor callbacks = BlockedCaller.claim(this.pool::add);
		this.claimed.add(callbacks);
		return callbacks;
	}

	private void assertLateCallbackRunsInThePool() {
		this.claimed.get(0).execute(() -> {
		});
		assertThat(this.pool).hasSize(1);
	}

}
