package io.clusterboot.internal.spring.membership;

import io.clusterboot.internal.feature.ShutdownStage;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Listens for other members, from before the web server starts until the node has left.
 * The thread of {@link KeepAlive} runs during this time.
 */
public final class ClusterTransportLifecycle implements SmartLifecycle, DisposableBean {

	/** The phase at the start, which precedes that of the web server. */
	public static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 3072;

	private final Runnable bind;

	private final Runnable close;

	private final ClusterEventPublisher events;

	private final ContextEnd end;

	private final KeepAlive keepAlive;

	private volatile @Nullable Thread keeper;

	private volatile boolean open;

	public ClusterTransportLifecycle(Runnable bind, Runnable close, ClusterEventPublisher events, ContextEnd end,
			KeepAlive keepAlive) {
		this.keepAlive = keepAlive;
		this.bind = bind;
		this.close = close;
		this.events = events;
		this.end = end;
	}

	public ContextEnd end() {
		return this.end;
	}

	public ClusterEventPublisher events() {
		return this.events;
	}

	@Override
	public void start() {
		this.end.listen();
		this.bind.run();
		this.open = true;
		this.keeper = this.keepAlive.start();
	}

	@Override
	public void stop() {
		Thread thread = this.keeper;
		this.keeper = null;
		try {
			if (this.end.isFinal()) {
				destroy();
			}
		}
		finally {
			if (thread != null) {
				thread.interrupt();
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
			this.keepAlive.onNodeClosed();
		}
	}

	@Override
	public boolean isRunning() {
		return this.keeper != null;
	}

	/**
	 * Spring stops the beans that depend on this one first, even if it is not running.
	 */
	@Override
	public int getPhase() {
		return this.open ? StageLifecycle.phaseOf(ShutdownStage.MESSAGES) - 1 : PHASE;
	}

	/** A closed transport cannot be reopened, so a paused context must not stop it. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
