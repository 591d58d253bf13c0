package io.clusterboot.internal.spring.membership;

import java.util.Optional;
import java.util.function.Supplier;

import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Listens for other members, from before the web server starts until the node has left.
 * During this time, a non-daemon thread keeps an application without a web server
 * running, if it uses the cluster.
 */
public final class ClusterTransportLifecycle implements SmartLifecycle, DisposableBean {

	/** The phase at the start, which precedes that of the web server. */
	public static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 3072;

	private final Runnable bind;

	private final Runnable close;

	private final ClusterEventPublisher events;

	private final ContextEnd end;

	private final Supplier<Optional<String>> use;

	private volatile @Nullable Thread keepAlive;

	private volatile boolean open;

	/** Creates the lifecycle, with a source of the reason to keep running, if any. */
	public ClusterTransportLifecycle(Runnable bind, Runnable close, ClusterEventPublisher events, ContextEnd end,
			Supplier<Optional<String>> use) {
		this.use = use;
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
		Thread starter = Thread.currentThread();
		Thread thread = new Thread(() -> keepAlive(starter), "cluster-keep-alive");
		thread.setDaemon(false);
		this.keepAlive = thread;
		thread.start();
	}

	@Override
	public void stop() {
		Thread thread = this.keepAlive;
		this.keepAlive = null;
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
		}
	}

	/** It decides when the main method has returned, as that may still subscribe. */
	private void keepAlive(Thread starter) {
		try {
			starter.join();
			Optional<String> reason = this.use.get();
			if (reason.isPresent()) {
				if (isLastThread()) {
					Loggers.MEMBERSHIP.info("The cluster keeps the JVM alive until the context is closed, because {}",
							reason.get());
				}
				Thread.sleep(Long.MAX_VALUE);
			}
			else if (isLastThread()) {
				Loggers.MEMBERSHIP.info("The JVM ends, because no bean uses the cluster. "
						+ "To keep it running, set spring.main.keep-alive=true");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static boolean isLastThread() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.allMatch((other) -> other.isDaemon() || other == Thread.currentThread()
					|| other.getName().equals("DestroyJavaVM"));
	}

	@Override
	public boolean isRunning() {
		return this.keepAlive != null;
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
