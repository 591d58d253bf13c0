package io.clusterboot.internal.spring.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.spring.AfterCrash;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.support.PeriodicTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests how a {@link Singleton} stops work that is slow to end.
 */
class SingletonTests {

	private static final Duration LONG = Duration.ofSeconds(30);

	private final Singleton singleton = new Singleton("importer", "");

	private final KeyClaim claim = mock();

	private final FutureTask<Void> revocation = new FutureTask<>(() -> {
		this.singleton.onRevoked(this.claim);
		return null;
	});

	@BeforeEach
	void prepare() throws InterruptedException {
		given(this.claim.isOwner()).willReturn(true);
		given(this.claim.checkpoint()).willReturn("");
		given(this.claim.saveCheckpoint(any())).willReturn(true);
	}

	@Test
	void aLostLeaseInterruptsAJobAndStopsTheBeansWithoutWaitingForIt() throws Exception {
		CompletableFuture<Runnable> stopping = addBean();
		CompletableFuture<Void> started = new CompletableFuture<>();
		CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
		try (SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler()) {
			this.singleton.add(new OwnedSchedule(this.singleton, "job", () -> {
				started.complete(null);
				stopping.join().run();
				interrupted.complete(Thread.interrupted());
			}, new PeriodicTrigger(LONG), scheduler, AfterCrash.SKIP));
			this.singleton.onGranted(this.claim);
			assertThat(started).succeedsWithin(LONG);
			given(this.claim.isOwner()).willReturn(false);
			new Thread(this.revocation).start();
			assertThat(this.revocation).succeedsWithin(LONG);
			assertThat(interrupted).isCompletedWithValue(true);
		}
	}

	@Test
	void anInterruptionStopsTheRemainingBeansAndStillWaitsForAll() throws Exception {
		CompletableFuture<Runnable> first = addBean();
		CompletableFuture<Runnable> second = addBean();
		this.singleton.onGranted(this.claim);
		Thread thread = new Thread(this.revocation);
		thread.start();
		assertThat(second).succeedsWithin(LONG);
		assertThat(first).isNotDone();
		thread.interrupt();
		assertThat(first).succeedsWithin(LONG);
		thread.interrupt();
		first.join().run();
		assertThat(this.revocation).isNotDone();
		second.join().run();
		assertThat(this.revocation).succeedsWithin(LONG);
	}

	/** Adds a running bean. Returns the callback that it gets when it must stop. */
	private CompletableFuture<Runnable> addBean() {
		CompletableFuture<Runnable> callback = new CompletableFuture<>();
		SmartLifecycle bean = mock();
		given(bean.isRunning()).willReturn(true);
		willAnswer((call) -> callback.complete(call.getArgument(0))).given(bean).stop(any());
		this.singleton.add(bean);
		return callback;
	}

}
