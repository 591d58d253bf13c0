package io.clusterboot.ownership;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.FutureTask;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.HeldLock;
import io.clusterboot.internal.ownership.LockName;
import io.clusterboot.standalone.ClusterNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests the check of a lock before a commit. */
@Tag("slow")
@Timeout(60)
class LockCommitTests {

	@Test
	void aCommitWaitsWhileTheLeaseIsInDoubtAndFailsWhenItIsLost() throws Exception {
		try (TestNodes nodes = new TestNodes()) {
			nodes.start();
			ClusterNode holder = nodes.start();
			DefaultClusterLocks locks = (DefaultClusterLocks) holder.locks();
			// the loss interrupts the thread that acquires the lock
			FutureTask<HeldLock> attempt = new FutureTask<>(
					() -> locks.tryClaim(new LockName("a"), Duration.ofSeconds(30), Duration.ZERO));
			new Thread(attempt).start();
			HeldLock claim = attempt.get();
			claim.confirm();
			holder.cluster().leave().get();
			TestNodes.await("the lease is in doubt", () -> !claim.isHeld() && !claim.isLost());
			ThreadMXBean threads = ManagementFactory.getThreadMXBean();
			long cpuBefore = threads.getCurrentThreadCpuTime();
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(claim::confirm);
			assertThat(Thread.interrupted()).isTrue();
			assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - cpuBefore)).as("time on the processor")
				.isLessThan(Duration.ofSeconds(1));
			claim.close();
		}
	}

}
