package io.clusterboot.internal.jobs;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

/** Holds the run of each thread. It does not know its type, which depends on it. */
public final class CurrentRun {

	private static final ThreadLocal<@Nullable Object> RUN = new ThreadLocal<>();

	private CurrentRun() {
	}

	public static <T> Optional<T> find(Class<T> type) {
		return Optional.ofNullable(RUN.get()).filter(type::isInstance).map(type::cast);
	}

	public static void runWith(Object run, Runnable task) {
		RUN.set(run);
		try {
			task.run();
		}
		finally {
			RUN.remove();
		}
	}

	/** A run without a cluster, which a search for its own type does not find. */
	public record Local(Object run) {
	}

}
