package com.example.contract.shutdown;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import io.clusterboot.testsupport.Patience;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

import static org.assertj.core.api.Assertions.assertThat;

/** Places work and beans among the steps of a shutdown. */
final class Steps {

	/** Spring has stopped its executors, and the node has yet to wait for the others. */
	static final int AFTER_EXECUTORS = 100;

	static final int BEFORE_EXECUTORS = ExecutorConfigurationSupport.DEFAULT_PHASE + 1;

	private Steps() {
	}

	/** Returns a future that completes when the shutdown reaches a phase. */
	static CompletableFuture<Void> reached(ConfigurableApplicationContext member, int phase) {
		Signal signal = new Signal(phase, new CompletableFuture<>());
		member.getBeanFactory().registerSingleton("signal" + phase, signal);
		return signal.reached();
	}

	/** Takes longer than an idle node takes to leave. */
	static void work(long millis) throws Exception {
		new CompletableFuture<>().completeOnTimeout("done", millis, TimeUnit.MILLISECONDS).get();
	}

	/** Returns when a task has begun. */
	static <T> Future<T> begin(Executor executor, Callable<T> work) {
		CompletableFuture<Void> begun = new CompletableFuture<>();
		FutureTask<T> task = new FutureTask<>(() -> {
			begun.complete(null);
			return work.call();
		});
		executor.execute(task);
		assertThat(begun).succeedsWithin(Patience.LIMIT);
		return task;
	}

	static Executor tasksOf(ApplicationContext member) {
		return member.getBean("applicationTaskExecutor", Executor.class);
	}

	static CompletableFuture<Void> stop(ConfigurableApplicationContext member) {
		return CompletableFuture.runAsync(member::close, (closing) -> new Thread(closing).start());
	}

	private record Signal(int phase, CompletableFuture<Void> reached) implements SmartLifecycle {

		@Override
		public void start() {
			throw new IllegalStateException("It is registered after the start");
		}

		@Override
		public void stop() {
			this.reached.complete(null);
		}

		@Override
		public boolean isRunning() {
			return !this.reached.isDone();
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

}
