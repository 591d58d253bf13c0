package io.clusterboot.simulator.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The threads of one process. Each runs its tasks in order, and a task takes effect when
 * the {@link Processor} has spent its cost. Without a processor, each task runs at once.
 */
final class ProcessThreads {

	/** A call opens and closes a stream, which costs as much as this many frames. */
	static final int FRAMES_PER_CALL = 3;

	/** A statement of JDBC costs as much as this many frames. */
	private static final int FRAMES_PER_STATEMENT = 2;

	private static final int HANDSHAKE_THREADS = 2;

	private final SimulatedNode node;

	private final @Nullable Processor processor;

	private final long frameMicros;

	private final Worker network = new Worker();

	private final Worker engine = new Worker();

	private final Worker features = new Worker();

	private final Handshakes dialled = new Handshakes();

	private final Handshakes accepted = new Handshakes();

	/** The threads that continue when the process is resumed. */
	private final List<Runnable> paused = new ArrayList<>();

	private final Deque<Runnable> unsent = new ArrayDeque<>();

	private boolean ended;

	ProcessThreads(SimulatedNode node, @Nullable Processor processor) {
		this.node = node;
		this.processor = processor;
		this.frameMicros = (processor != null) ? processor.model().frameMicros() : 0;
	}

	boolean takeTime() {
		return this.processor != null;
	}

	/** Sends frames of the engine, whose thread writes them itself. */
	void write(int frames, Runnable task) {
		if (this.processor == null) {
			task.run();
			return;
		}
		this.unsent.add(task);
		this.engine.execute(frames * this.frameMicros, () -> this.unsent.remove().run());
	}

	/** Sends or receives frames on the thread of the network. */
	void transfer(int frames, Runnable task) {
		this.network.execute(frames * this.frameMicros, task);
	}

	/**
	 * Computes one of the two steps that each side has in a handshake, unless the
	 * connection has closed before its turn. The oldest connection goes first.
	 */
	void shakeHands(boolean dials, long connection, BooleanSupplier isOpen, Runnable task) {
		(dials ? this.dialled : this.accepted).execute(new Step(connection, isOpen, task));
	}

	/** Runs a turn of the engine. */
	void turn(Runnable task) {
		this.engine.execute(this.frameMicros / 2, task);
	}

	/** Runs a step of a feature, such as the locks, on their common thread. */
	void compute(Runnable task) {
		this.features.execute(this.frameMicros / 2, task);
	}

	/** Sends a statement or reads its result, on a thread that does nothing else. */
	void query(Runnable task) {
		new Worker().execute(FRAMES_PER_STATEMENT * this.frameMicros, task);
	}

	/** Runs an action now, or after the pause of the process, unless that has ended. */
	void whenAwake(Runnable action) {
		if (this.ended) {
			return;
		}
		if (this.node.isPaused()) {
			this.paused.add(() -> whenAwake(action));
		}
		else {
			action.run();
		}
	}

	void resume() {
		List<Runnable> waiting = List.copyOf(this.paused);
		this.paused.clear();
		waiting.forEach(Runnable::run);
	}

	/** Sends what waits, as a process does before an orderly end. */
	void flush() {
		while (!this.unsent.isEmpty()) {
			this.unsent.remove().run();
		}
	}

	void end() {
		this.ended = true;
	}

	/**
	 * The work of a thread.
	 *
	 * @param doneAfter the total µs that the thread has used when this task is done
	 * @param action the effect
	 */
	private record Task(long doneAfter, Runnable action) {

	}

	private record Step(long connection, BooleanSupplier isOpen, Runnable action) {

	}

	/** The threads that compute the handshakes of one direction. */
	private final class Handshakes {

		private final PriorityQueue<Step> waiting = new PriorityQueue<>(Comparator.comparingLong(Step::connection));

		private int busy;

		void execute(Step step) {
			this.waiting.add(step);
			startNext();
		}

		private void startNext() {
			while (this.busy < HANDSHAKE_THREADS && !this.waiting.isEmpty()) {
				Step step = this.waiting.remove();
				if (step.isOpen().getAsBoolean()) {
					this.busy++;
					new Worker().execute(
							Objects.requireNonNull(ProcessThreads.this.processor).model().handshakeMicros() / 2, () -> {
								this.busy--;
								step.action().run();
								startNext();
							});
				}
			}
		}

	}

	/** One thread. Times are in µs. */
	private final class Worker {

		private final Deque<Task> tasks = new ArrayDeque<>();

		private long demanded;

		private long used;

		private long sliceLeft;

		private long ranUntil;

		private boolean runnable;

		void execute(long micros, Runnable action) {
			Processor processor = ProcessThreads.this.processor;
			if (processor == null) {
				action.run();
				return;
			}
			this.demanded += micros;
			this.tasks.add(new Task(this.demanded, action));
			if (!this.runnable) {
				this.runnable = true;
				awaitSlice(processor);
			}
		}

		private void awaitSlice(Processor processor) {
			this.sliceLeft = Processor.SLICE_MICROS;
			long wait = processor.drawWaitMillis();
			if (wait == 0) {
				run(processor);
			}
			else {
				cluster().after(wait, () -> run(processor));
			}
		}

		private void run(Processor processor) {
			long micros = Math.min(this.sliceLeft, this.demanded - this.used);
			this.sliceLeft -= micros;
			this.used += micros;
			this.ranUntil = processor.reserve(this.ranUntil, micros);
			cluster().at(this.ranUntil / 1000, () -> whenAwake(() -> complete(processor)));
		}

		private void complete(Processor processor) {
			while (!ProcessThreads.this.ended && !this.tasks.isEmpty()
					&& this.tasks.element().doneAfter() <= this.used) {
				this.tasks.remove().action().run();
			}
			if (ProcessThreads.this.ended || this.tasks.isEmpty()) {
				this.runnable = false;
			}
			else if (this.sliceLeft > 0) {
				run(processor);
			}
			else {
				awaitSlice(processor);
			}
		}

		private SimulatedCluster cluster() {
			return ProcessThreads.this.node.cluster();
		}

	}

}
