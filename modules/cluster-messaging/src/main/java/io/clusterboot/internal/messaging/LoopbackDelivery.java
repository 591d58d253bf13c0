package io.clusterboot.internal.messaging;

import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the messages that this node sends to itself, without the network.
 */
final class LoopbackDelivery {

	private final Handlers handlers;

	private final long maxBytes;

	/** The bytes that wait for each handler. Also the lock for itself. */
	private final Shares unhandled;

	LoopbackDelivery(Handlers handlers, long maxBytes) {
		this.handlers = handlers;
		this.maxBytes = maxBytes;
		this.unhandled = Shares.ofQueue(maxBytes);
	}

	/**
	 * Passes a message to its handler.
	 * @param asks the pending asks of this node to itself; null if the message is not an
	 * ask
	 * @throws UndeliveredException if too many bytes wait for the handler
	 */
	void deliver(NodeId self, Envelope message, @Nullable OutboundPeer asks) {
		int weight = message.weight();
		synchronized (this.unhandled) {
			if (InternalHandlers.contains(message.handler())) {
				this.unhandled.add(message.handler(), weight);
			}
			else if (!this.unhandled.tryAdd(message.handler(), weight)) {
				throw new UndeliveredException(Reason.QUEUE_FULL,
						"too many bytes already wait for handler '" + message.handler()
								+ "' of this member (clusterboot.messaging.queue-size is " + this.maxBytes + " bytes)");
			}
		}
		this.handlers.deliver(self, message, new Handlers.Origin() {

			@Override
			public void reply(Envelope reply) {
				if (asks != null) {
					asks.onLocalReply(reply);
				}
			}

			@Override
			public void onDone(Envelope handled) {
				synchronized (LoopbackDelivery.this.unhandled) {
					LoopbackDelivery.this.unhandled.remove(handled.handler(), weight);
				}
			}

		}, System.nanoTime());
	}

	/** Whether all messages were handled. */
	boolean isIdle() {
		synchronized (this.unhandled) {
			return this.unhandled.total() == 0;
		}
	}

}
