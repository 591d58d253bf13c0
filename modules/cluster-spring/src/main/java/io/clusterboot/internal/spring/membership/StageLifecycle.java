package io.clusterboot.internal.spring.membership;

import java.util.function.UnaryOperator;

import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;

import org.springframework.context.SmartLifecycle;

/**
 * Runs one {@link ShutdownStage} at its place among the phases of Spring, and the action
 * that is its counterpart at the start.
 * <p>
 * MEMBERSHIP first runs LOCKS and TOPICS. The timeout of a phase ends neither these nor
 * WORK, as running work needs its keys.
 */
public final class StageLifecycle implements SmartLifecycle {

	/** Follows the start of the web server in {@code DEFAULT_PHASE - 2048}. */
	private static final int JOIN_PHASE = DEFAULT_PHASE - 1536;

	private final ShutdownSequence shutdown;

	private final ShutdownStage stage;

	private final ContextEnd end;

	private final Runnable onStart;

	private UnaryOperator<Runnable> delay = UnaryOperator.identity();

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

	/**
	 * Sets what runs before the stage. It may wrap Spring's callback, to delay the end of
	 * the phase.
	 */
	public StageLifecycle precededBy(UnaryOperator<Runnable> delay) {
		this.delay = delay;
		return this;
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
	@SuppressWarnings("FutureReturnValueIgnored") // the callback gets each outcome
	public void stop(Runnable callback) {
		if (!this.end.isFinal()) {
			// it still runs, so Spring stops it again when the context closes
			callback.run();
			return;
		}
		this.running = false;
		Runnable next = this.delay.apply(callback);
		if (this.stage == ShutdownStage.MEMBERSHIP) {
			this.shutdown.stop(ShutdownStage.LOCKS).join();
			this.shutdown.stop(ShutdownStage.TOPICS).join();
		}
		this.shutdown.stop(this.stage).whenComplete((done, failure) -> next.run());
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/** Spring asks again at the stop, so a node joins late and also leaves late. */
	@Override
	public int getPhase() {
		return this.running ? phaseOf(this.stage) : startPhaseOf(this.stage);
	}

	/** Entities start after the join. */
	public static int startPhaseOf(ShutdownStage stage) {
		return Math.max(phaseOf(stage), (stage == ShutdownStage.ENTITIES) ? phaseOf(ShutdownStage.SAVING) : JOIN_PHASE);
	}

	/**
	 * The web server finishes its requests in {@code DEFAULT_PHASE - 1024}, and executors
	 * and pollers stop in {@code DEFAULT_PHASE / 2}. They can still use entities, locks
	 * and topics then. Entities are saved in between, as a task may outlast the process,
	 * and a store may stop in any later phase. Connection factories stop in phase 0, when
	 * the last messages have been handled.
	 */
	public static int phaseOf(ShutdownStage stage) {
		return switch (stage) {
			case TRAFFIC -> throw new IllegalStateException("ShutdownDelay turns traffic away before the first phase");
			case WORK -> DEFAULT_PHASE;
			case SAVING -> DEFAULT_PHASE - 1400;
			case ENTITIES -> 7;
			case LOCKS -> 5;
			case TOPICS -> 4;
			case MEMBERSHIP -> 3;
			case MESSAGES -> 2;
		};
	}

	/** A node that has left cannot rejoin, so a paused context remains a member. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
