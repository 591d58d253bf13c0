package io.clusterboot.internal.entities.protocol;

import java.util.Map;

import io.clusterboot.NodeAddress;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/** The answer of a host to a call. */
public sealed interface Reply {

	/**
	 * The method has returned.
	 *
	 * @param bytes the encoded result; null for none
	 */
	@SuppressWarnings("ArrayRecordComponent") // it is only passed on
	record Value(byte @Nullable [] bytes) implements Reply {
	}

	/**
	 * The method or the activation has thrown an exception.
	 *
	 * @param type the simple name of its class
	 * @param message its message
	 * @param details what a caller needs to recreate it
	 */
	record Failure(String type, String message, Map<String, String> details) implements Reply {

		/** The work has returned, but the fields may have a change that was undone. */
		public static final Failure ROLLBACK = new Failure("Rollback", "A transaction has rolled back");

		public Failure(String type, String message) {
			this(type, message, Map.of());
		}

	}

	/** The call has no result, and another host would not do better. */
	record Undelivered(Reason reason, String detail, boolean mayBeHandled) implements Reply {
	}

	/**
	 * The call has not started, and never will at this host.
	 *
	 * @param holder the host to try next; null if none is known
	 */
	record Redirect(@Nullable NodeAddress holder) implements Reply {
	}

}
