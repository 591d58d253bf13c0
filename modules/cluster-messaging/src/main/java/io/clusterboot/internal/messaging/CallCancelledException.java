package io.clusterboot.internal.messaging;

import java.util.concurrent.CancellationException;

/**
 * Ends a call that its own client has cancelled. That is no fault of the handler, so
 * {@link Handlers} answers with it but does not log it.
 */
public final class CallCancelledException extends CancellationException {

	public CallCancelledException() {
		super("The client has cancelled the call");
	}

}
