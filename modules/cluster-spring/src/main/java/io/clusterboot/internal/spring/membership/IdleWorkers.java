package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes tasks that only wait in {@code take()} for an empty queue. A pool counts
 * them as active, and does not expose its threads. So they are found by the names that
 * its factory gives, and a doubt costs only the usual wait.
 */
final class IdleWorkers {

	/** A worker that has just got an item needs a moment to leave {@code take()}. */
	private static final long BETWEEN_LOOKS_MS = 200;

	private static final Pattern QUEUE = Pattern
		.compile("java\\.util\\.concurrent\\.\\w*(Blocking|Synchronous|Transfer)(Queue|Deque)");

	private long lookAtMs;

	private boolean wereIdle;

	/**
	 * Returns whether all running tasks of some pools were idle at two looks in a row.
	 */
	boolean areIdle(List<ThreadPoolExecutor> pools, long nowMs) {
		if (nowMs < this.lookAtMs) {
			return false;
		}
		this.lookAtMs = nowMs + BETWEEN_LOOKS_MS;
		Set<String> names = pools.stream().map((pool) -> pool.getThreadFactory().newThread(() -> {
		})).filter(Objects::nonNull).map(IdleWorkers::nameOf).collect(Collectors.toSet());
		List<StackTraceElement[]> running = Thread.getAllStackTraces()
			.entrySet()
			.stream()
			.filter((thread) -> names.contains(nameOf(thread.getKey())))
			.map(Map.Entry::getValue)
			.filter((stack) -> isIn(stack, "runWorker") && !isIn(stack, "getTask"))
			.toList();
		boolean before = this.wereIdle;
		// a virtual or renamed thread is missing
		this.wereIdle = running.size() >= pools.stream().mapToInt(ThreadPoolExecutor::getActiveCount).sum()
				&& running.stream().allMatch(IdleWorkers::takes);
		return before && this.wereIdle;
	}

	private static String nameOf(Thread thread) {
		return thread.getName().replaceFirst("\\d+(?=\\D*$)", "");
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
