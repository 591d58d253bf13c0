package io.clusterboot.internal.spring.membership;

import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.assembly.ShutdownStage;

import org.springframework.context.SmartLifecycle;

/**
 * Runs one {@link ShutdownStage} at its place among the phases of Spring, and the action
 * that is its counterpart at the start.
 * <p>
 * The timeout of a phase ends neither WORK nor LOCKS, as running work needs its keys.
 */
public final class StageLifecycle implements SmartLifecycle {

	private final ShutdownSequence shutdown;

	private final ShutdownStage stage;

	private final ContextEnd end;

	private final Runnable onStart;

	private volatile boolean running;

	public StageLifecycle(ShutdownSequence shutdown, ShutdownStage stage, ContextEnd end) {
		this(shutdown, stage, end, () -> {
		});
	}

	public StageLifecycle(ShutdownSequence shutdown, ShutdownStage stage, ContextEnd end, Runnable onStart) {
		this.shutdown = shutdown;
		this.stage = stage;
		this.end = end;
		this.onStart = onStart;
	}

	@Override
	public void start() {
		this.running = true;
		this.onStart.run();
	}

	@Override
	public void stop() {
		throw new UnsupportedOperationException("Stop must not be invoked directly");
	}

	@Override
	public void stop(Runnable callback) {
		if (!this.end.isFinal()) {
			// it still runs, so Spring stops it again when the context closes
			callback.run();
			return;
		}
		this.running = false;
		CompletableFuture<Void> ended = this.shutdown.stop(this.stage).whenComplete((done, failure) -> callback.run());
		if (this.stage == ShutdownStage.LOCKS) {
			ended.join();
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return phaseOf(this.stage);
	}

	/**
	 * The web server finishes its requests in {@code DEFAULT_PHASE - 1024}, when they can
	 * still use locks and call other members. It starts and stops in
	 * {@code DEFAULT_PHASE - 2048}, so a member always has its web server.
	 */
	public static int phaseOf(ShutdownStage stage) {
		return switch (stage) {
			case TRAFFIC -> throw new IllegalStateException("ShutdownDelay turns traffic away before the first phase");
			case WORK -> DEFAULT_PHASE;
			case ENTITIES -> DEFAULT_PHASE - 1400;
			case LOCKS -> DEFAULT_PHASE - 1500;
			case TOPICS -> DEFAULT_PHASE - 1520;
			case MEMBERSHIP -> DEFAULT_PHASE - 1536;
			case MESSAGES -> DEFAULT_PHASE - 1537;
		};
	}

	/** A node that has left cannot rejoin, so a paused context remains a member. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
