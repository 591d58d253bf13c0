package io.clusterboot.internal.spring.topics;

import reactor.core.scheduler.Schedulers;

import org.springframework.util.ClassUtils;

/**
 * Recognises the event loops of a reactive application, which must not wait.
 */
public final class NonBlockingThreads {

	private static final boolean REACTOR = ClassUtils.isPresent("reactor.core.scheduler.Schedulers",
			NonBlockingThreads.class.getClassLoader());

	private NonBlockingThreads() {
	}

	public static boolean includeCurrent() {
		return REACTOR && Schedulers.isInNonBlockingThread();
	}

}
