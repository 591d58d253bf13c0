package io.clusterboot.internal.messaging;

/**
 * Recognises the handlers of this library by their names. Messages to them are small and
 * urgent: they have conversations of their own, so that they never wait behind messages
 * of the application. No observer is notified of them, and they do not count as traffic.
 */
final class InternalHandlers {

	/**
	 * How long a node that has left waits for these conversations. It has one with each
	 * member, and would otherwise wait for any member that hangs.
	 */
	static final long FINISH_TIMEOUT_MS = 1000;

	private static final String PREFIX = "clusterboot.";

	private InternalHandlers() {
	}

	static boolean contains(String name) {
		return name.startsWith(PREFIX);
	}

}
