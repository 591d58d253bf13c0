package io.clusterboot.internal.spring.messaging;

import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.FollowUp;
import io.clusterboot.internal.messaging.OptionalMessage;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.messaging.UndeliveredException;

/**
 * Sends the messages that cancel a call or renew its lease. A full queue may block their
 * sender, so they leave the calling thread, which may be an event loop. If one is lost,
 * the call ends after its timeout or its lease.
 *
 * @param messenger sends the messages
 * @param handler the handler of the service method
 * @param executor has the threads that may block
 */
record BackgroundSender(MessageSender messenger, String handler, Executor executor) {

	void tell(NodeId member, String number, Map<String, String> headers) {
		Trace trace = this.messenger.currentTrace();
		try {
			this.executor.execute(() -> trace.run(() -> send(member, number, headers)));
		}
		catch (RejectedExecutionException ex) {
			onLost(member, ex);
		}
	}

	private void send(NodeId member, String number, Map<String, String> headers) {
		try {
			this.messenger.tell(member, this.handler, number, OptionalMessage.mark(FollowUp.mark(headers)));
		}
		catch (UndeliveredException ex) {
			onLost(member, ex);
		}
	}

	private void onLost(NodeId member, RuntimeException ex) {
		Loggers.MESSAGING.debug("Could not cancel or renew a call of {} at {}", this.handler, member, ex);
	}

}
