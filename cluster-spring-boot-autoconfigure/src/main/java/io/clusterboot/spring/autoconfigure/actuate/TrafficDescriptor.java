package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;

import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.messaging.MessageTraffic;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of the messages between this node and the other members, for
 * serialization to JSON.
 *
 * @param peers the totals for each member
 */
record TrafficDescriptor(List<Peer> peers) implements OperationResponseBody {

	static TrafficDescriptor of(List<MessageTraffic> traffic) {
		return new TrafficDescriptor(traffic.stream()
			.map((total) -> new Peer(total.peer().address().toString(), total.sent(), total.sentBytes(),
					total.received(), total.receivedBytes()))
			.toList());
	}

	/** See {@link MessageTraffic}. */
	record Peer(@Harmless String address, long sent, long sentBytes, long received, long receivedBytes) {
	}

}
