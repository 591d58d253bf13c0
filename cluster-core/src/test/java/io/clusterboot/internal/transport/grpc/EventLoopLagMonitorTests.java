package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.transport.NodeMonitor;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EventLoopLagMonitor}.
 */
class EventLoopLagMonitorTests {

	private final ScheduledExecutorService threads = Executors.newSingleThreadScheduledExecutor();

	private final BlockingQueue<Long> lags = new LinkedBlockingQueue<>();

	private final EventLoopLagMonitor monitor = new EventLoopLagMonitor(this.threads, this.lags::add,
			new NodeMonitor() {
			});

	@AfterEach
	void stop() {
		this.monitor.stop();
		this.threads.shutdownNow();
	}

	@Test
	void reportsTheLagOfABusyThread() throws InterruptedException {
		CountDownLatch busy = new CountDownLatch(1);
		this.monitor.start();
		this.threads.execute(() -> {
			try {
				// longer than the interval of the monitor, which is half a second
				assertThat(busy.await(1, TimeUnit.SECONDS)).isFalse();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		});
		assertThat(this.lags.poll(Patience.SECONDS, TimeUnit.SECONDS)).isGreaterThan(200);
	}

}
