package io.clusterboot.internal.messaging;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;

import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DetourTests {

	/** Not reentrant, so that the test can stand for another holder. */
	private final Lock lock = new StampedLock().asWriteLock();

	private final Timer timer = new NodeServices(new Watchdog()).newTimer();

	private final Detour detour = new Detour(this.lock, this.timer);

	private final List<String> inputs = new CopyOnWriteArrayList<>();

	@AfterEach
	void stop() {
		this.timer.close();
	}

	@Test
	void noInputOvertakesOneThatHasFoundTheLockTaken() {
		CompletableFuture<Void> gate = new CompletableFuture<>();
		this.lock.lock();
		try {
			assertThat(this.detour.tryLock()).isFalse();
			this.detour.add(() -> {
				gate.join();
				this.inputs.add("first");
			});
		}
		finally {
			this.lock.unlock();
		}
		assertThat(this.detour.tryLock()).isFalse();
		this.detour.add(() -> this.inputs.add("second"));
		gate.complete(null);
		Nodes.await("the direct way is open again", this.detour::tryLock);
		assertThat(this.inputs).containsExactly("first", "second");
	}

	@Test
	void anEndlessStreamOfInputsLetsOtherTimersRun() {
		CompletableFuture<Void> other = new CompletableFuture<>();
		AtomicInteger left = new AtomicInteger(100_000);
		CompletableFuture<Integer> leftAtOther = other.thenApply((done) -> left.getAndSet(0));
		this.detour.add(() -> {
			this.timer.execute(() -> other.complete(null));
			addAgain(left);
		});
		assertThat(leftAtOther).succeedsWithin(Patience.LIMIT).matches((count) -> count > 0);
		Nodes.await("the direct way is open again", this.detour::tryLock);
	}

	private void addAgain(AtomicInteger left) {
		if (left.decrementAndGet() > 0) {
			this.detour.add(() -> addAgain(left));
		}
	}

	@Test
	void anInputAfterTheShutdownIsNotLost() {
		this.timer.close();
		this.detour.add(() -> this.inputs.add("late"));
		assertThat(this.inputs).containsExactly("late");
	}

}
