package io.clusterboot.internal.logging;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Takes the place of an exception in a stack trace, and has its class, its escaped
 * message and its frames. The message of an exception often quotes text of users.
 */
final class PrintableException extends Exception {

	private PrintableException(Throwable original) {
		super(Printable.of(original.toString()));
		setStackTrace(original.getStackTrace());
	}

	/**
	 * Returns the exception itself if its stack trace has nothing to escape, so that
	 * appenders see its class, and otherwise a copy.
	 */
	static Throwable of(Throwable failure) {
		return isPrintable(failure, Collections.newSetFromMap(new IdentityHashMap<>())) ? failure
				: copy(failure, new IdentityHashMap<>());
	}

	private static boolean isPrintable(Throwable failure, Set<Throwable> seen) {
		if (!seen.add(failure)) {
			return true;
		}
		// depending on the logging system, a stack trace has the one or the other
		String text = failure + " " + failure.getMessage();
		boolean printable = Printable.of(text).equals(text);
		for (Throwable suppressed : failure.getSuppressed()) {
			printable &= isPrintable(suppressed, seen);
		}
		Throwable cause = failure.getCause();
		return printable && (cause == null || isPrintable(cause, seen));
	}

	private static Throwable copy(Throwable original, Map<Throwable, Throwable> copies) {
		Throwable known = copies.get(original);
		if (known != null) {
			return known;
		}
		Throwable copy = new PrintableException(original);
		copies.put(original, copy);
		Throwable cause = original.getCause();
		if (cause != null) {
			copy.initCause(copy(cause, copies));
		}
		for (Throwable suppressed : original.getSuppressed()) {
			copy.addSuppressed(copy(suppressed, copies));
		}
		return copy;
	}

}
