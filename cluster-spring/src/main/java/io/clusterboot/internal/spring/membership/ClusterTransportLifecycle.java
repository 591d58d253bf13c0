package io.clusterboot.internal.spring.membership;

import java.util.concurrent.CountDownLatch;

import io.clusterboot.internal.assembly.ShutdownStage;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Listens for other members, from before the web server starts until the node has left.
 * During this time, a non-daemon thread keeps an application without a web server
 * running.
 */
public final class ClusterTransportLifecycle implements SmartLifecycle, DisposableBean {

	/** The phase at the start, which precedes that of the web server. */
	public static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 3072;

	private final Runnable bind;

	private final Runnable close;

	private final ClusterEventPublisher events;

	private final ContextEnd end;

	private volatile @Nullable CountDownLatch stopped;

	private volatile boolean open;

	public ClusterTransportLifecycle(Runnable bind, Runnable close, ClusterEventPublisher events, ContextEnd end) {
		this.bind = bind;
		this.close = close;
		this.events = events;
		this.end = end;
	}

	@Override
	public void start() {
		this.bind.run();
		this.open = true;
		CountDownLatch stopped = new CountDownLatch(1);
		this.stopped = stopped;
		keepAliveUntil(stopped);
	}

	@Override
	public void stop() {
		CountDownLatch stopped = this.stopped;
		this.stopped = null;
		try {
			if (this.end.isFinal()) {
				destroy();
			}
		}
		finally {
			if (stopped != null) {
				stopped.countDown();
			}
		}
	}

	/** Closes the transport, also if the context was stopped before it closes. */
	@Override
	public void destroy() {
		if (this.open) {
			this.open = false;
			try {
				this.close.run();
			}
			finally {
				this.events.stop();
			}
		}
	}

	private void keepAliveUntil(CountDownLatch stopped) {
		Thread thread = new Thread(() -> {
			try {
				stopped.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}, "cluster-keep-alive");
		thread.setDaemon(false);
		thread.start();
	}

	@Override
	public boolean isRunning() {
		return this.stopped != null;
	}

	@Override
	public int getPhase() {
		return isRunning() ? StageLifecycle.phaseOf(ShutdownStage.MESSAGES) - 1 : PHASE;
	}

	/** A closed transport cannot be reopened, so a paused context must not stop it. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
