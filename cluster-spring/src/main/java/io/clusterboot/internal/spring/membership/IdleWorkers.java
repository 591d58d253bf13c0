package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes tasks that only wait in {@code take()} for an empty queue. A pool counts
 * them as active, and does not expose its threads. So they count as idle only while no
 * task of any pool in the JVM does something else, and a doubt costs only the usual wait.
 */
final class IdleWorkers {

	/** A worker that has just got an item needs a moment to leave {@code take()}. */
	private static final long BETWEEN_LOOKS_MS = 200;

	private static final Pattern QUEUE = Pattern
		.compile("java\\.util\\.concurrent\\.\\w*(Blocking|Synchronous|Transfer)(Queue|Deque)");

	private long lookAtMs;

	private boolean wereIdle;

	/** Returns whether a number of running tasks was idle at two looks in a row. */
	boolean areIdle(int tasks, long nowMs) {
		if (nowMs < this.lookAtMs) {
			return false;
		}
		this.lookAtMs = nowMs + BETWEEN_LOOKS_MS;
		List<StackTraceElement[]> running = Thread.getAllStackTraces()
			.entrySet()
			.stream()
			.filter((thread) -> !thread.getKey().equals(Thread.currentThread()))
			.map(Map.Entry::getValue)
			.filter((stack) -> isIn(stack, "runWorker") && !isIn(stack, "getTask"))
			.toList();
		boolean before = this.wereIdle;
		// virtual threads are not listed
		this.wereIdle = running.size() >= tasks && running.stream().allMatch(IdleWorkers::takes);
		return before && this.wereIdle;
	}

	private static boolean isIn(StackTraceElement[] stack, String method) {
		return Stream.of(stack)
			.anyMatch((frame) -> frame.getClassName().equals(ThreadPoolExecutor.class.getName())
					&& frame.getMethodName().equals(method));
	}

	/** The queue of a completion service holds results, for which a busy task waits. */
	private static boolean takes(StackTraceElement[] stack) {
		return Stream.of(stack)
			.noneMatch((frame) -> frame.getClassName().equals(ExecutorCompletionService.class.getName()))
				&& Stream.of(stack)
					.anyMatch((frame) -> frame.getMethodName().startsWith("take")
							&& QUEUE.matcher(frame.getClassName()).matches());
	}

}
